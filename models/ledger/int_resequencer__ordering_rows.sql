{{ config(materialized='ephemeral') }}

{#- The columns of the ledger's rows. docs/customizing.md shows how to add one. -#}
with row_kinds as (

    select * from {{ ref('int_resequencer__ordering_rows_exploded') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

final as (

    -- One row per ledger row. A column that neither this list nor a feature gives is null.
    {% set columns -%}
        -- The kind of row, and its sequence.
        case when is_message then verdict when row_kind = 'gap' and state.closed_us is not null then 'closed' else row_kind end
            as disposition,
        (select batch.number from batch) as batch_id,
        case when is_message then message.ruleset end as ruleset,
        order_group,
        sequence_id,
        case when is_orderable then epoch end as epoch,
        case when is_message then message.message_id end as message_id,
        case when has_arrival then sequence_number end as sequence_number,
        case when has_arrival then key_value end as key_value,
        false as is_stand_in,
        -- When it arrived.
        case when has_arrival then timestamp_micros({{ original_arrival() }}.arrived_us) end as arrived_at,
        case when has_arrival then timestamp_micros(arrival_moment.us) end as effective_arrived_at,
        case when has_arrival then {{ original_arrival() }}.ingest end as ingest,
        case when has_arrival then {{ original_arrival() }}.intake end as intake,
        case when has_arrival then {{ original_arrival() }}.place end as place,
        -- The contents of the message.
        case when is_message then message.sort_key end as sort_key,
        case when is_message then message.is_last end as is_last,
        case when is_message then message.sequence_total end as sequence_total,
        case when is_message then message.message_type end as message_type,
        case when is_message then message.properties end as properties,
        case when is_message then message.body end as body,
        case when is_message then message.body_hash end as body_hash,
        case when is_message then message.passthrough end as passthrough,
        case
            when is_message and (verdict = 'failure' or rejection_outlet is not null) then message.raw_record
            when is_pending and not is_orderable then message.raw_record
        end as raw_record,
        -- Its verdict.
        case when is_message then reason end as reason,
        case when is_message then detail end as detail,
        case when is_message and not is_pending then timestamp_micros(if(is_released, release_us, arrival_moment.us)) end as settled_at,
        case when (is_pending and is_ready) or (is_message and is_released) then release_position end as release_position,
        case when is_message then late_by_ms end as late_by_ms,
        -- Why a held message waits, and until when.
        case when is_message and is_blocked then next_number end as blocked_by,
        case when is_message and is_blocked then pending_count - waiting_count end as blocked_count,
        case when is_pending then greatest((select batch.clock_us from batch) - arrival_moment.us, 0) div 1000 end as held_ms,
        case when is_pending then timestamp_micros(if(is_orderable, release_us, arrival_moment.us)) end as due_at,
        -- The fields that the next batch reads.
        case when is_pending then rejection_outlet end as rejection_outlet,
        case when is_pending then message.rejection_reason end as rejection_reason,
        case when is_pending and is_orderable then timestamp_micros(ready_moment.us) end as waits_until,
        case when is_pending then is_ready end as is_ready,
        case when is_pending and is_ready then ready_moment end as ready_at,
        case when is_state then state end as head,
        gap
    {%- endset -%}
    select
        {{ ledger_row(feature_columns('rows', columns)) }}
    from row_kinds

)

select * from final
