{% macro state_history(ruleset, columns, deleted_when=none, ignore_nulls=false, changed_at=none) -%}
    {{- resequencer.call_in_package(resequencer._state_history, ruleset, columns, deleted_when, ignore_nulls, changed_at) -}}
{%- endmacro %}

{% macro _state_history(ruleset, columns, deleted_when, ignore_nulls, changed_at) -%}
    {%- set group, (columns, filled) = ruleset_order(ruleset), state_columns(columns, ignore_nulls) -%}
    {%- set definition = definition_hash(ruleset, columns, deleted_when, filled, changed_at) -%}
    {%- do check_state_model(['sequence_id', 'version_number'], definition) -%}
    {%- set unread = new_batches(ref('resequencer', 'resequencer__released')) -%}
    with new_versions as (
        {{ ledger_versions(group, columns, deleted_when, changed_at, unread) }}
    ),

    versions as (
        select * from new_versions
        {%- if is_incremental() %}
        union all
        -- The earlier versions of these sequences. The ledger may have deleted them.
        select sequence_id, _version.epoch, _version.number, _version.key, message_id, batch_id, is_deleted, valid_from, _version.own
        from {{ this }}
        where sequence_id in (select sequence_id from new_versions)
        {%- endif %}
    ),

    periods as (
        select
            *,
            {{ state_values(columns, filled) }} as state,
            lead(valid_from) over in_order as valid_to,
            lead(false, 1, true) over in_order as is_current
        from ({{ numbered_versions('versions', group) }})
        {{ version_window(group) }}
    )

    select
        sequence_id, state.*, is_deleted, has_gaps, message_id, valid_from, valid_to, is_current, version_number, batch_id,
        struct(epoch, number, key, own) as _version,
        {{ definition }} as _definition
    from periods
{%- endmacro %}
