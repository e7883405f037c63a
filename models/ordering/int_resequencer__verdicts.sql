{{ config(materialized='ephemeral') }}

{#-
    What becomes of each message, and why. All readers share one copy, spread by sequence (the fence): the adapter makes a view of it, and
    where there is none, the condition on uuid() has Spark compute the query once, and not for each reader.
-#}
-- computed once
with given_way as (

    select * from {{ ref('int_resequencer__held_messages_expired') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

facts as (

    -- One row per entry. What stands below the highest number that was released earlier: whether its number was skipped, and has not
    -- come since.
    select
        *,
        algorithm = 'contiguous' and is_eligible and position <= threshold and position <= enclosing_range.range_end
        and (enclosing_range.state = 'forgotten' or is_first_real_copy) as was_skipped,
        coalesce(is_first_real_copy and previous_accepted.position = position and previous_accepted.kind = 'fill', false) as was_gap_filled,
        algorithm = 'contiguous' and previous_accepted.position = position and previous_accepted.body_hash <> xxhash64(message.body)
        and (previous_ready_moment is null or previous_ready_moment > arrival_moment) as is_conflicting,
        is_first_copy and algorithm = 'contiguous' and coalesce(position > threshold, true) and not comes_after_end as is_new_number
    from given_way

),

judged as (

    -- One row per entry, with its verdict: null of what is no message.
    select
        *,
        case
            when kind <> 'message' then null
            when coalesce(arrival_moment.us > (select batch.clock_us from batch), false) then 'pending'
            when rejection_outlet is not null then rejection_outlet
            when rejected_as = 'awaiting_confirmation' then 'pending'
            when rejected_as in ('last_conflict', 'dropped') then 'failure'
            when is_given_up and ended_by <> 'completion' then 'failure'
            when is_given_up or comes_after_end then 'bypass'
            when is_released then 'released'
            when is_queued then 'pending'
            else 'bypass'
        end as verdict
    from facts

),

reasoned as (

    -- With the reason of the verdict: the first fact that applies.
    select
        *,
        case
            when verdict is null then null
            when verdict = 'released' then case when overflow = 'release' then 'overflow' end
            when verdict = 'pending' and rejected_as = 'awaiting_confirmation' then rejected_as
            when verdict = 'pending' and not is_orderable then 'after_clock'
            when verdict = 'pending' and delivery_block_reason is not null then delivery_block_reason
            when verdict = 'pending' and algorithm = 'sessions' and not is_ready then 'session_open'
            when verdict = 'pending' then 'baking'
            when rejection_outlet is not null then message.rejection_reason
            when rejected_as is not null then rejected_as
            when is_given_up and verdict = 'failure' then 'expired'
            when is_given_up or comes_after_end then 'after_last'
            when overflow = 'bypass' then 'overflow'
            when replaced_at is not null then 'replaced'
            when is_claimed and not (is_overtaken and last.known_at < claimed_at) then 'claimed'
            when extras.link.reason is not null then extras.link.reason
            when is_accepted or extras.ready_moment is not null then 'after_last'
            when (is_late and is_first_copy) or (algorithm <> 'contiguous' and (is_late or position < threshold)) then 'late'
            when was_skipped or was_gap_filled then 'late'
            when is_conflicting then 'conflicting_duplicate'
            else 'duplicate'
        end as reason
    from judged

),

final as (

    select /*+ repartition({{ partitions_of_batch() }}, sequence_hash) */
        kind, algorithm, sequence_hash, order_group, sequence_id, epoch, is_orderable, writes_state, is_new, position, sequence_number, key_value,
        start_position, arrival_moment, rejection_outlet, message, extras, skipped, threshold, last, is_eligible, is_accepted, gap_seen_us, ready_moment,
        release_moment, release_us, holds_whole, delivery_blocked_by, delivery_block_reason, release_position, stand_ins, suspension, session_end_us, is_ready,
        is_given_up, given_up_before, unused_places,
        replaced_at, baking_since_us, left_up_to, ended_by, ended_us, was_gap_filled, overflow, verdict, reason,
        is_released and (kind = 'fill' or verdict = 'released') as is_released,
        kind = 'fill' and is_queued and not is_released as is_unpassed_fill,
        case
            when kind <> 'message' then 0
            when algorithm = 'linked' then coalesce(extras.link.settles, 0)
            when was_gap_filled or verdict = 'released' or is_given_up then 1
            when was_skipped and enclosing_range.state not in ('unasked', 'forgotten') then 1
            when is_new_number and is_late and (start_position is not null or threshold is not null or previous_accepted is not null) then 1
            else 0
        end as settles,
        case when (was_skipped and enclosing_range.state <> 'forgotten') or was_gap_filled then position end as came_after_all,
        case
            when tail is not null then tail
            when kind = 'fill' and is_accepted and is_eligible and not extras.was_met then named_struct(
                'range_start', position, 'range_end', position, 'state', case extras.filled_by when 'skip' then 'skipped' else 'filled' end,
                'detected_us', arrival_moment.us, 'blocking_us', greatest(arrival_moment.us, case when not holds_whole then previous_ready_moment.us end)
            )
        end as filled_range,
        case
            when is_new_number and position > coalesce(received_below + 1, threshold + 1, start_position, -9223372036854775808)
                then named_struct(
                    'range_start', coalesce(received_below + 1, threshold + 1, start_position, -9223372036854775808),
                    'range_end', position - 1,
                    'state', case when start_position is null and threshold is null and previous_accepted is null then 'unasked' end,
                    'detected_us', gap_seen_us,
                    'blocking_us', previous_ready_moment.us,
                    'is_given_up', is_given_up
                )
        end as gap_below
    from reasoned
    where uuid() is not null

)

select * from final
