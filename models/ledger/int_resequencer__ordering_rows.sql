{{ config(materialized='ephemeral') }}

{#- The columns of the ledger's rows. To add one, add it here, to macros/rows/types.sql and to the ledger's YAML. -#}
with row_kinds as (

    select * from {{ ref('int_resequencer__ordering_rows_exploded') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

described as (

    select
        -- The kind of row, and its sequence.
        case
            when is_message then verdict
            when row_kind = 'stand_in' then 'released'
            when row_kind = 'gap' and state.closed_us is not null then 'closed'
            else row_kind
        end as disposition,
        (select batch.number from batch) as batch_id,
        (select batch.number from batch) as batch_group,
        case when row_kind in ('message', 'stand_in') then message.ruleset end as ruleset,
        order_group,
        sequence_id,
        case when is_orderable then epoch end as epoch,
        case
            when row_kind in ('message', 'seen', 'left') then message.message_id
            when row_kind = 'stand_in' then {{ stand_in_id('stood_in_number', 'message.ruleset', 'sequence_id', 'epoch') }}
        end as message_id,
        case when has_arrival then sequence_number when row_kind = 'stand_in' then stood_in_number end as sequence_number,
        case when has_arrival then key_value when is_state then threshold_value end as key_value,
        row_kind = 'stand_in' as is_stand_in,
        -- When it arrived.
        case when has_arrival then timestamp_micros({{ original_arrival() }}.arrived_us) end as arrived_at,
        timestamp_micros(case when row_kind = 'seen' then {{ original_arrival() }}.us when has_arrival then arrival_moment.us end)
            as effective_arrived_at,
        case when has_arrival then {{ original_arrival() }}.ingest end as ingest,
        case when has_arrival then {{ original_arrival() }}.intake end as intake,
        case when has_arrival then {{ original_arrival() }}.place end as place,
        -- The contents of the message. With subscriptions the body stays in resequencer__arrivals. stand_in_contents adds a `when` for
        -- each ruleset that defines the contents of its stand-ins.
        case when is_message then message.sort_key end as sort_key,
        case when is_message then message.is_last end as is_last,
        case when is_message then message.sequence_total end as sequence_total,
        case when is_message then message.linked_number end as linked_number,
        case when is_message then message.message_type end as message_type,
        case when is_message then message.properties{{ stand_in_contents('properties') }} end as properties,
        case when is_message then message.body{{ stand_in_contents('body') }} end as body,
        case when is_message then message.body_hash end as body_hash,
        {%- if ledger_has_passthrough() %}
        case when is_message then message.passthrough end as passthrough,
        {%- endif %}
        case
            when is_message and verdict = 'failure' and reason not in ('expired', 'dropped') then message.raw_record
            when (is_message and rejection_outlet is not null) or (is_pending and not is_orderable) then message.raw_record
        end as raw_record,
        -- Its verdict.
        case
            when is_message then reason
            when row_kind = 'fill' and (extras.was_met or array_contains(came_now, position)) then 'met'
        end as reason,
        case when is_message then detail when row_kind = 'fill' then extras.filled_by end as detail,
        timestamp_micros(case
            when row_kind = 'stand_in' then release_us
            when not is_message or is_pending then null
            when is_released then release_us
            when reason = 'replaced' then replaced_at.us
            when reason = 'dropped' then extras.removed_at.us
            else arrival_moment.us
        end) as settled_at,
        case
            when is_ready and (row_kind = 'fill' or (is_pending and not holds_whole)) then release_position
            when is_message and is_released then release_position - given_up_before
            when row_kind = 'stand_in' then release_position - given_up_before - back
        end as release_position,
        case when is_message then late_by_ms end as late_by_ms,
        -- Why a held message waits, and until when.
        case when is_message and is_blocked then next_number when is_message then delivery_blocked_by end as blocked_by,
        case
            when is_message and is_blocked then pending_count - waiting_count
            when is_message and delivery_block_reason is not null then waiting_count
        end as blocked_count,
        case when is_pending then greatest((select batch.clock_us from batch) - arrival_moment.us, 0) div 1000 end as held_ms,
        timestamp_micros(case
            when not is_pending or delivery_block_reason is not null then null
            when reason = 'awaiting_confirmation' then extras.session_end_us
            when is_orderable then release_us
            else arrival_moment.us
        end) as due_at,
        -- The fields that the next batch reads.
        case when is_pending then rejection_outlet end as rejection_outlet,
        case when is_pending then message.rejection_reason end as rejection_reason,
        timestamp_micros(case
            when (is_pending and is_orderable) or row_kind = 'fill' then ready_moment.us
            when row_kind = 'left' then session_end_us
        end) as waits_until,
        case when is_pending and not is_ready and baking_since_us < arrival_moment.us then timestamp_micros(baking_since_us) end
            as baking_since,
        case when is_pending or row_kind = 'fill' then is_ready end as is_ready,
        case when (is_pending or row_kind = 'fill') and is_ready then ready_moment end as ready_at,
        case when row_kind = 'claim' or (is_pending and not is_orderable) then extras.claim end as claim,
        case when is_state then state end as head,
        case when is_state then last_value end as last_key_value,
        gap,
        -- Only delivery_rows and batch_rows fill these columns.
        cast(null as {{ row_type('attempt') }}) as attempt,
        cast(null as {{ row_type('input') }}) as input,
        cast(null as {{ row_type('batch') }}) as batch
    from row_kinds

),

final as (

    -- The columns in the order of the ledger.
    select {{ row_fields().ledger | join(', ') }}
    from described

)

select * from final
