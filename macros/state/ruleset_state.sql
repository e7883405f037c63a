{% macro ruleset_state(ruleset, asked) -%}
    {#- latest_state or state_history of a ruleset. The ledger may delete old messages, so an incremental model stores its versions. -#}
    {%- set group = ruleset_order(ruleset) -%}
    {%- set asked = _checked_state_arguments(group, asked) -%}
    {%- set layout = stored_layout(ruleset, asked) -%}
    {%- do check_state_model(['sequence_id', 'version_number'] if asked.is_history else ['sequence_id'], layout.definitions, asked.written) -%}
    {%- set unread = new_batches(ref('resequencer', 'resequencer__released')) -%}

    {%- set versions -%}
        select
            sequence_id as row_key, place, tie, own, is_deleted, valid_from,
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
    {%- set truncates -%}
        select collect_set(struct({{ version_place() }} as place, valid_from)) as truncates from new_versions where is_truncate
    {%- endset -%}

    with new_versions as (
        {{ ledger_versions(group, asked.own, asked.deleted_when, asked.changed_at, unread, asked.truncated_when) }}
    ),

    all_versions as (
        select sequence_id, epoch, number, key, number as run_start, message_id, batch_id, tie, is_deleted, valid_from, own
        from new_versions
        where not is_truncate
        {%- if is_incremental() %}
        union all
        {{ stored_versions(asked, layout) }}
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

    states as (
        {{ states_of_versions('select * from distinct_versions', truncates if asked.truncated_when else none, asked, version_order(group)) }}
    )

    {{ _history_rows(asked, layout) if asked.is_history else _latest_rows(asked, layout) }}
    {{ 'and not is_deleted' if not asked.keep_deleted }}
{%- endmacro %}

{% macro _checked_state_arguments(group, asked) -%}
    {%- set columns = named_columns(asked.columns) -%}
    {%- do check_argument('_' not in columns | map('first'), 'columns', columns | list, 'without names that begin with _') -%}
    {%- for name in ['truncated_when', 'track'] if asked[name] -%}
        {%- do refuse_incremental_model(name ~ ' with a ruleset',
            "use materialized='table' or pass the outlets as a relation, which both lose the messages that retention deletes") -%}
    {%- endfor -%}
    {%- set is_comparable = not execute or not asked.truncated_when or version_order(group) == 'place' -%}
    {%- do check_argument(is_comparable, 'truncated_when', asked.truncated_when, 'used with ascending keys') -%}
    {%- set added = ['sequence_id', 'has_gaps', 'message_id', 'batch_id', '_version', '_definition']
        + ([] if asked.is_history else ['_versions']) + (['unknown_columns'] if asked.unchanged_when else []) -%}
    {%- do return(with_state_columns(asked, columns, added)) -%}
{%- endmacro %}

{% macro _history_rows(asked, layout) -%}
    select
        row_key as sequence_id, state.*, is_deleted, extra.has_gaps, extra.message_id,
        period_from as valid_from, period_to as valid_to, is_current, version_number, extra.batch_id,
        struct(place.epoch as epoch, place.number as number, place.key as key, {{ layout.own }} as own) as _version,
        {{ layout.definitions[-1] }} as _definition
        {{- ', unknown_columns' if asked.unchanged_when }}
        {%- for name in layout.added %},
        own.{{ quoted_name(name) }} as {{ quoted_name('_own_' ~ name) }}
        {%- endfor %}
    from states
    where true
{%- endmacro %}

{% macro _latest_rows(asked, layout) -%}
    {#-
        A row remembers the few versions that a later run needs: the newest one, the source of each kept value, and the end of each
        run of consecutive numbers. `_versions` is null if the row itself is the only one.
    -#}
    {%- set version = 'place.epoch as epoch, place.number as number, place.key as key, extra.run_start as run_start' -%}
    {%- set of_key = 'partition by row_key order by version_number rows between unbounded preceding and unbounded following' -%}
    select
        row_key as sequence_id, state.*, is_deleted, extra.has_gaps, extra.message_id,
        extra.newest_batch_id as batch_id,
        struct({{ version }}) as _version,
        if(size(remembered) > 1 or size(unknown_columns) > 0, remembered.version, null) as _versions,
        {{ layout.definitions[-1] }} as _definition
        {{- ', unknown_columns' if asked.unchanged_when }}
        {%- for name in layout.added %},
        remembered.own.{{ quoted_name(name) }} as {{ quoted_name('_own_' ~ name) }}
        {%- endfor %}
    from (
        select
            *,
            collect_list(struct(
                struct({{ version }}, extra.message_id as message_id, is_deleted, if(is_erased, null, {{ layout.own }}) as own) as version,
                if(is_erased, null, own) as own
            )) over ({{ of_key }}) as remembered
        from (
            select
                *,
                version_number < max(if(is_deleted, version_number, 0)) over ({{ of_key }}) as is_erased,
                lead(extra.follows_gap, 1, true) over (partition by row_key order by version_number)
                {%- for name in asked.columns if keeps_earlier_value(name, asked) %}
                or version_number = {{ source_version_number(name, asked, '(' ~ of_key ~ ')') }}
                {%- endfor %} as is_remembered
            from states
        )
        where is_remembered
    )
    where is_current
{%- endmacro %}
