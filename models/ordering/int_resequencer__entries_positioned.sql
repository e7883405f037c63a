{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}) }}

-- Step 3 of 8. Gives each entry its position in the sequence, and each message its deadline.
-- Positions count up in steps of 1, however the numbers count.
with entries as (

    select * from {{ with_features(ref('int_resequencer__entries_unioned')) }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

with_settings as (

    -- A message is orderable unless routing has rejected it, or it arrives after this run's clock.
    select
        entries.*,
        entries.kind <> 'message'
        or coalesce(entries.rejection_outlet is null and entries.arrival_moment.us <= (select batch.clock_us from batch), false)
            as is_orderable,
        -- ~n is -n - 1, which counts up where n counts down. States and ranges are stored that way.
        case
            when order_groups.is_descending and entries.kind not in ('state', 'range') then ~entries.number
            else entries.number
        end as ascending_number,
        order_groups.step,
        order_groups.start_position,
        order_groups.bake_us
    from entries
    left join order_groups on entries.order_group = order_groups.order_group

),

final as (

    select
        kind,
        is_new,
        is_orderable,

        -- The sequence. A message that is not orderable gets a hash of its own, so that it meets no other entry.
        order_group,
        sequence_id,
        coalesce(epoch, 1) as epoch,
        case
            when is_orderable then xxhash64(order_group, sequence_id)
            else xxhash64(arrival_moment.intake, arrival_moment.place, message.message_id, message.ruleset)
        end as sequence_hash,

        -- The position in the sequence.
        case when kind not in ('state', 'range') and key_value is null then number end as sequence_number,
        key_value,
        {{ position_of('ascending_number') }} as position,
        start_position,

        -- The deadline: until then a message waits for lower numbers. Without a bake time it is null.
        arrival_moment,
        case when kind = 'message' then {{ message_deadline(waiting_since_us(), 'bake_us') }} end as deadline_us,

        -- The last number of a state, and the bounds of a range.
        case
            when kind = 'state' and extras.state.last_us is not null then named_struct(
                'position', {{ position_of('extras.state.last_number') }},
                'known_at', named_struct(
                    'us', extras.state.last_us, 'ingest', extras.state.last_ingest, 'arrived_us', extras.state.last_arrived_us,
                    'intake', extras.state.last_intake, 'place', extras.state.last_place
                )
            )
        end as last,
        case
            when kind = 'range' then named_struct(
                'range_start', {{ position_of('extras.skipped.range_start') }},
                'range_end', {{ position_of('extras.skipped.range_end') }},
                'state', extras.skipped.state, 'detected_us', extras.skipped.detected_us, 'blocking_us', extras.skipped.blocking_us
            )
        end as skipped,

        rejection_outlet,
        rejected_as,
        message,
        extras,

        -- For features to read or overwrite.
        epoch as stored_epoch,
        true as heeds_last_flag,
        true as heeds_total,
        false as is_doubtful
    from with_settings

)

select * from final
