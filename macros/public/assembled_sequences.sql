{% macro assembled_sequences(ruleset) -%}
    {{- resequencer.call_in_package(resequencer._assembled_sequences, ruleset) -}}
{%- endmacro %}

{% macro _assembled_sequences(ruleset) -%}
    {%- set group, definitions = ruleset_order(ruleset), accepted_hashes(ruleset) -%}
    {%- do check_state_model(['sequence_id', 'epoch'], definitions, ['bodies', 'message_count', 'is_complete', 'closed_at', 'batch_id', '_versions', '_closure']) -%}
    {%- set unread = new_batches(ref('resequencer', 'resequencer__released')) -%}
    {%- set completeness = ref('resequencer', 'resequencer__sequence_completeness') -%}
    {%- set is_linked = group.linked_by is not none -%}
    with in_ledger as (
        select * except (is_truncate, is_deleted, valid_from, own), own.body from ({{ ledger_versions(group, {'body': 'body'}) }})
    ),

    {% if is_linked -%}
    linked as (
        -- With span_to or previous, only the ledger knows which numbers the messages cover.
        select sequence_id, epoch, is_complete from {{ completeness }} where ruleset = {{ sql_text(group.name) }}
    ),

    {% endif -%}
    {% if is_incremental() -%}
    changed as (
        -- The assembled sequences that have got a late message.
        select * from {{ this }}
        where
            (sequence_id, epoch) in (select sequence_id, epoch from in_ledger where {{ unread }})
            {%- if is_linked %}
            -- Releases up to 0.6.0 have stored no completeness for linked messages.
            or is_complete is null and (sequence_id, epoch) in (select sequence_id, epoch from linked)
            {%- endif %}
    ),

    {% endif -%}
    closed as (
        select sequence_id, epoch, closed_at, struct(closed_by, {{ '~' if group.is_descending }}last_number as last_number) as _closure
        from {{ ref('resequencer', 'resequencer__sequence_closure') }}
        {{ 'left anti join ' ~ this ~ ' using (sequence_id, epoch)' if is_incremental() }}
        where ruleset = {{ sql_text(group.name) }}
        {{ 'union all select sequence_id, epoch, closed_at, _closure from changed' if is_incremental() }}
    ),

    versions as (
        select * from in_ledger left semi join closed using (sequence_id, epoch)
        {%- if is_incremental() %}
        union all
        -- The ledger may have deleted these.
        select sequence_id, epoch, version.*, array(0L, place), bodies[place]
        from changed lateral view posexplode(_versions) stored as place, version
        {%- endif %}
    ),

    collected as (
        select
            sequence_id,
            epoch,
            array_sort(collect_list(struct(version_number, body, struct(number, key, message_id, batch_id) as version))) as messages,
            max(has_gaps) as has_gaps,
            max(number) as highest,
            max(batch_id) as batch_id
        from ({{ numbered_versions('versions', group) }})
        group by sequence_id, epoch
    )

    select
        sequence_id,
        epoch,
        coalesce(messages.body, array()) as bodies,
        coalesce(array_size(messages), 0) as message_count,
        {% if is_consecutive(group) -%}
        coalesce(not has_gaps and coalesce(highest = _closure.last_number, _closure.closed_by = 'completion'), false)
        {%- elif is_linked -%}
        linked.is_complete
        {%- else -%}
        cast(null as boolean)
        {%- endif %} as is_complete,
        closed_at,
        batch_id,
        messages.version as _versions,
        _closure,
        {{ definitions[-1] }} as _definition
    from closed
    left join collected using (sequence_id, epoch)
    {{ 'left join linked using (sequence_id, epoch)' if is_linked }}
{%- endmacro %}
