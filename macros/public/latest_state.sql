{% macro latest_state(ruleset, columns, deleted_when=none, ignore_nulls=false) -%}
    {{- resequencer.call_in_package(resequencer._latest_state, ruleset, columns, deleted_when, ignore_nulls) -}}
{%- endmacro %}

{% macro _latest_state(ruleset, columns, deleted_when, ignore_nulls) -%}
    {#-
        A row remembers the few versions that a later run needs: the newest one, the source of each filled column, and the end of each
        run of consecutive numbers. `_versions` is null if the row itself is the only one.
    -#}
    {%- set group, (columns, filled) = ruleset_order(ruleset), state_columns(columns, ignore_nulls) -%}
    {%- set definition = definition_hash(ruleset, columns, deleted_when, filled) -%}
    {%- do check_state_model(['sequence_id'], definition) -%}
    {%- set unread = new_batches(ref('resequencer', 'resequencer__released')) -%}
    with new_versions as (
        select sequence_id, batch_id, epoch, number, key, number as run_start, message_id, is_deleted, own
        from ({{ ledger_versions(group, columns, deleted_when, batches=unread) }})
    ),

    versions as (
        select * from new_versions
        {%- if is_incremental() %}
        union all
        select sequence_id, batch_id, inline(coalesce(_versions, array(struct(
            _version.*, message_id, is_deleted, struct({% for name in columns %}{{ quoted_name(name) }}{{ ', ' if not loop.last }}{% endfor %}) as own
        ))))
        from {{ this }}
        where sequence_id in (select sequence_id from new_versions)
        {%- endif %}
    ),

    covered as (
        -- A number that comes again may lie within a remembered run.
        select
            *,
            {{ 'min(run_start) over (partition by sequence_id, epoch order by number desc)' if is_incremental() else 'number' }} as covered_from,
            max(batch_id) over (partition by sequence_id) as newest_batch_id
        from versions
    ),

    states as (
        select
            *,
            {{ state_values(columns, filled) }} as state,
            last(if(starts_run, covered_from, null), true) over in_order as whole_run_start,
            lead(false, 1, true) over in_order as is_current,
            lead(starts_run and number_before is not null, 1, true) over in_order
            {%- for name in filled %}
            or version_number = max(if(is_deleted or own.{{ quoted_name(name) }} is not null, version_number, 0)) over (partition by sequence_id)
            {%- endfor %} as is_remembered
        from ({{ numbered_versions('covered', group, 'covered_from') }})
        {{ version_window(group) }}
    ),

    remembered as (
        select
            *,
            collect_list(struct(epoch, number, key, whole_run_start as run_start, message_id, is_deleted, own))
                over (partition by sequence_id) as versions
        from states
        where is_remembered
    )

    select
        sequence_id, state.*, is_deleted, has_gaps, message_id,
        newest_batch_id as batch_id,
        struct(epoch, number, key, whole_run_start as run_start) as _version,
        if(size(versions) > 1, versions, null) as _versions,
        {{ definition }} as _definition
    from remembered
    where is_current
{%- endmacro %}
