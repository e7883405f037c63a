{{ config(materialized='ephemeral') }}

-- Adds the gaps that each verdict opens or closes. The later steps share one copy of these rows, partitioned by sequence.
-- The adapter makes that copy. On stock dbt-spark the condition on uuid() makes Spark compute the query only once.
-- computed once
with verdicts as (

    select
        *,
        {% if has_mode('max_stand_ins') -%}
        -- Stand-ins come with the message above a gap. If the next entry is a filled number, the gap gets none.
        last(case when is_accepted then kind end) ignore nulls over (
            partition by sequence_hash, sequence_id, epoch order by position desc, arrival_moment asc
            rows between unbounded preceding and current row
        ) = 'fill' as is_below_fill,
        {% else -%}
        false as is_below_fill,
        {% endif -%}
        is_first_copy and algorithm = 'contiguous' and coalesce(position > threshold, true) and not comes_after_end as is_new_number
    from {{ ref('int_resequencer__verdicts') }}

),

final as (

    select /*+ repartition({{ batch_partition_count() }}, sequence_hash) */
        kind, sequence_hash, order_group, sequence_id, epoch, is_orderable, writes_state, is_new, position, sequence_number, key_value,
        start_position, arrival_moment, rejection_outlet, message, extras, skipped, threshold, last, is_eligible, is_accepted,
        gap_seen_us, ready_moment, release_moment, release_us, release_position, is_ready, verdict, reason,

        -- The columns of features. macros/features/chain.sql has their defaults.
        algorithm, holds_whole, delivery_blocked_by, delivery_block_reason, stand_ins, suspension, session_end_us, is_given_up,
        given_up_before, unused_places, replaced_at, baking_since_us, left_up_to, ended_by, ended_us, was_gap_filled, overflow,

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
                'detected_us', arrival_moment.us,
                'blocking_us', greatest(arrival_moment.us, case when not holds_whole then previous_ready_moment.us end)
            )
        end as filled_range,
        case
            when is_new_number and position > coalesce(received_below + 1, threshold + 1, start_position, -9223372036854775808)
                then named_struct(
                    'range_start', coalesce(received_below + 1, threshold + 1, start_position, -9223372036854775808),
                    'range_end', position - 1,
                    'state', case
                        when start_position is null and threshold is null and previous_accepted is null then 'unasked'
                        when is_below_fill then 'skipped'
                    end,
                    'detected_us', gap_seen_us,
                    'blocking_us', previous_ready_moment.us,
                    'is_given_up', is_given_up
                )
        end as gap_below
    from verdicts
    where uuid() is not null

)

select * from final
