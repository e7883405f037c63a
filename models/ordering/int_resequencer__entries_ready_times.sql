{{ config(materialized='ephemeral') }}

{#- Numbers without gaps: when each message in line is ready, the lowest number first. -#}
with standing as (

    select * from {{ ref('int_resequencer__stand_ins_counted') }}

),

in_line as (

    -- One row per entry, with its place in line and what stands just below it.
    -- received_below: the highest number below it that came for the first time. enclosing_range: the skipped range that it may fall into.
    select
        *,
        row_number() over by_number = 1 and is_orderable as writes_state,
        count(case when is_accepted then 1 end) over up_to_here as count_in_line,
        coalesce(sum(case when is_accepted and kind = 'message' then 1 + stand_ins end) over up_to_here, 0) as place_in_line,
        last(case when is_accepted then struct(position, kind, case when kind = 'message' then xxhash64(message.body) end as body_hash) end)
            ignore nulls over before_this as previous_accepted,
        last(case when is_first_copy and coalesce(position > threshold, true) then position end) ignore nulls over before_this as received_below,
        last(skipped) ignore nulls over before_this as enclosing_range
    from standing
    window
        by_number as (partition by sequence_hash, sequence_id, epoch, algorithm order by position, arrival_moment),
        up_to_here as (
            partition by sequence_hash, sequence_id, epoch, algorithm order by position, arrival_moment
            rows between unbounded preceding and current row
        ),
        before_this as (
            partition by sequence_hash, sequence_id, epoch, algorithm order by position, arrival_moment
            rows between unbounded preceding and 1 preceding
        )

),

islands as (

    -- Gaps and islands: position - (count_in_line - 1) stays the same along a run of consecutive numbers, and grows from run to run.
    -- As far as the message in line below it: the island that one is in, and the latest arrival in that island.
    select
        *,
        coalesce(try_add(threshold, 1), case when threshold is null then start_position end) as expected,
        is_accepted and previous_accepted.position is distinct from position - 1 as begins_island,
        last(case when is_accepted and previous_accepted.position is distinct from position - 1 then struct(position, gap_deadline_us, gap_deadline) end)
            ignore nulls over before_this as island_below,
        max(case when is_accepted then struct(position - (count_in_line - 1) as island, arrival_moment) end) over before_this as arrived_below
    from in_line
    window
        before_this as (
            partition by sequence_hash, sequence_id, epoch, algorithm order by position, arrival_moment
            rows between unbounded preceding and 1 preceding
        )

),

joined as (

    -- The same as far as the message itself.
    select
        *,
        case when begins_island then struct(position, gap_deadline_us, gap_deadline) else island_below end as island,
        case
            when not is_accepted then null
            when begins_island or arrived_below.arrival_moment < arrival_moment then arrival_moment
            else arrived_below.arrival_moment
        end as arrived_at
    from islands

),

final as (

    -- ready(k)  =  head island: the latest arrival up to k;  any other: not before the gap before it has baked.
    select
        * except (expected, begins_island, island_below, arrived_below, island, arrived_at, count_in_line, released_before),
        case
            when extras.ready_moment is not null then extras.ready_moment
            when not is_accepted then null
            when island.position = expected then arrived_at
            when island.gap_deadline_us is not null then greatest(island.gap_deadline, arrived_at)
        end as ready_moment,
        case
            when island_below.position = expected then arrived_below.arrival_moment
            when island_below.gap_deadline_us is not null then greatest(island_below.gap_deadline, arrived_below.arrival_moment)
        end as previous_ready_moment,
        coalesce(extras.release_position, released_before + place_in_line) as release_position,
        false as is_at_threshold,
        cast(null as {{ row_type('moment') }}) as claimed_at,
        false as is_claimed,
        cast(null as bigint) as session_end_us
    from joined

)

select * from final
