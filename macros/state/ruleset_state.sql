{% macro ruleset_state(ruleset, arguments) -%}
    {#- latest_state or state_history of a ruleset. The ledger may delete old messages, so an incremental model stores its versions. -#}
    {%- set group = ruleset_order(ruleset) -%}
    {%- set spec = _spec_of_ruleset(group, arguments) -%}
    {%- set layout = stored_layout(ruleset, spec) -%}
    {%- do check_state_model(['sequence_id', 'version_number'] if spec.is_history else ['sequence_id'], layout.definitions,
        spec.added_columns, spec.columns | list) -%}
    {%- set unread = new_batches(ref('resequencer', 'resequencer__released')) -%}

    {%- set versions -%}
        select
            sequence_id as row_key, place as sort_key, tie, own as payload, is_deleted, valid_from,
            is_deleted as clears,
            -- A new message that repeats the version before it is no new version.
            tie[0] > 0 and lag(place) over in_order <=> place
            and {{ exact_json('struct(own, is_deleted)') }} = {{ exact_json('lag(struct(own, is_deleted)) over in_order') }} as is_duplicate,
            struct(
                message_id, has_gaps, batch_id, newest_batch_id,
                starts_run and number_before is not null as follows_gap,
                last(if(starts_run, covered_from, null), true) over in_order as run_start
            ) as extra
        from ({{ numbered_versions('covered', group, 'covered_from') }})
        {{ version_window(group) }}
    {%- endset -%}

    with new_versions as (
        {{ ledger_versions(group, spec.payload, spec.deleted_when, spec.changed_at, unread, spec.truncated_when) }}
    ),

    all_versions as (
        select sequence_id, epoch, number, key, number as run_start, message_id, batch_id, tie, is_deleted, valid_from, own
        from new_versions
        where not is_truncate
        {%- if is_incremental() %}
        union all
        {{ stored_versions(spec, layout) }}
        where sequence_id in (select sequence_id from new_versions)
        {%- endif %}
    ),

    covered as (
        -- A number that comes again may lie within a remembered run.
        select
            *,
            {{ 'min(run_start) over (partition by sequence_id, epoch order by number desc)' if is_incremental() else 'number' }} as covered_from,
            max(batch_id) over (partition by sequence_id) as newest_batch_id
        from all_versions
    ),

    distinct_versions as (
        select *, hash(row_key) as bucket from ({{ versions }}) where not is_duplicate
    ),

    {% if spec.truncated_when -%}
    all_truncates as (
        select collect_set(struct({{ version_place() }} as sort_key, valid_from)) as truncates from new_versions where is_truncate
    ),

    {% endif -%}
    states as (
        {{ states_of_versions('distinct_versions', spec.truncated_when and 'all_truncates', spec, version_order(group, 'sort_key')) }}
    )

    {{ _history_rows(spec, layout) if spec.is_history else _latest_rows(spec, layout) }}
    {{ 'and not is_deleted' if not spec.keep_deleted }}
{%- endmacro %}

{% macro _spec_of_ruleset(group, arguments) -%}
    {%- set columns = named_columns(arguments.columns) -%}
    {%- do check_argument('_' not in columns | map('first'), 'columns', columns | list, 'without names that begin with _') -%}
    {%- for name in ['truncated_when', 'track'] if arguments[name] -%}
        {%- do refuse_incremental_model(name ~ ' with a ruleset',
            "use materialized='table' or pass the outlets as a relation, which both lose the messages that retention deletes") -%}
    {%- endfor -%}
    {%- set is_comparable = not execute or not arguments.truncated_when or version_order(group) == 'place' -%}
    {%- do check_argument(is_comparable, 'truncated_when', arguments.truncated_when, 'used with ascending keys') -%}
    {%- set added = version_columns(arguments.is_history) + ['sequence_id', 'has_gaps', 'message_id', 'batch_id', '_version', '_definition']
        + ([] if arguments.is_history else ['_versions']) + (['unknown_columns'] if arguments.unchanged_when else []) -%}
    {%- do return(state_spec(arguments, columns, added)) -%}
{%- endmacro %}

{% macro _history_rows(spec, layout) -%}
    select
        row_key as sequence_id, state.*, is_deleted, extra.has_gaps, extra.message_id,
        period_from as valid_from, period_to as valid_to, is_current, version_number, extra.batch_id,
        struct(sort_key.epoch as epoch, sort_key.number as number, sort_key.key as key, {{ layout.own }} as own) as _version,
        {{ layout.definitions[-1] }} as _definition
        {{- ', unknown_columns' if spec.unchanged_when }}
        {%- for name in layout.added %},
        payload.{{ quoted_name(name) }} as {{ quoted_name('_own_' ~ name) }}
        {%- endfor %}
    from states
    where true
{%- endmacro %}

{% macro _latest_rows(spec, layout) -%}
    {#-
        A row remembers the few versions that a later run needs: the newest one, the source of each kept value, and the end of each
        run of consecutive numbers. `_versions` is null if the row itself is the only one.
    -#}
    {%- set version = 'sort_key.epoch as epoch, sort_key.number as number, sort_key.key as key, extra.run_start as run_start' -%}
    {%- set of_key = 'partition by row_key order by version_number rows between unbounded preceding and unbounded following' -%}
    select
        row_key as sequence_id, state.*, is_deleted, extra.has_gaps, extra.message_id,
        extra.newest_batch_id as batch_id,
        struct({{ version }}) as _version,
        if(size(remembered) > 1 or size(unknown_columns) > 0, remembered.version, null) as _versions,
        {{ layout.definitions[-1] }} as _definition
        {{- ', unknown_columns' if spec.unchanged_when }}
        {%- for name in layout.added %},
        remembered.own.{{ quoted_name(name) }} as {{ quoted_name('_own_' ~ name) }}
        {%- endfor %}
    from (
        select
            *,
            collect_list(struct(
                struct({{ version }}, extra.message_id as message_id, is_deleted, if(is_erased, null, {{ layout.own }}) as own) as version,
                if(is_erased, null, payload) as own
            )) over ({{ of_key }}) as remembered
        from (
            select
                *,
                version_number < max(if(is_deleted, version_number, 0)) over ({{ of_key }}) as is_erased,
                lead(extra.follows_gap, 1, true) over (partition by row_key order by version_number)
                {%- for name in spec.columns if keeps_earlier_value(name, spec) %}
                or version_number = {{ source_version_number(name, spec, '(' ~ of_key ~ ')') }}
                {%- endfor %} as is_remembered
            from states
        )
        where is_remembered
    )
    where is_current
{%- endmacro %}
