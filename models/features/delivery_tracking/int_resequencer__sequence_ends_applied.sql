{{ config(materialized='ephemeral', enabled=feature_enabled('delivery_tracking')) }}

{#- Applies the end of an epoch to its entries, and finds what blocks a ready message. -#}
with courses as (

    select * from {{ ref('int_resequencer__delivery_attempts_folded') }}

),

batch as (

    select clock_us from {{ ref('int_resequencer__current_batch') }}

),

entries as (

    -- waits: the message is ready, but has not been sent.
    -- comes_after_end: a message arrived after the end and is above the highest released number, or a fill took effect after the end.
    -- is_before_end: it was due before the end. At the moment of a terminating failure, entries up to the failed message count too.
    select
        courses.*,
        courses.kind = 'message' and coalesce(courses.entry.arrival_moment > courses.ended.moment, false) as comes_late,
        coalesce(
            courses.passes_at < courses.ended.moment
            or (courses.passes_at = courses.ended.moment and courses.release_position <= courses.ended.release_position),
            courses.ended is null or courses.passes_at is null
        ) as is_before_end,
        coalesce(courses.delivers and case courses.kind
            when 'message'
                then courses.entry.arrival_moment > courses.ended.moment and coalesce(courses.entry.position > courses.passed, true)
            when 'fill' then not is_before_end or courses.entry.arrival_moment > courses.ended.moment
        end, false) as comes_after_end,
        coalesce(
            courses.passes_or_waits and not courses.is_sent and courses.ended is null and courses.ready_moment.us <= batch.clock_us, false
        ) as waits
    from courses
    cross join batch
    where courses.entry is not null

),

final as (

    -- is_given_up: the message was held when its epoch ended, even if it was replaced or dropped later.
    -- unused_places: the release positions that it was assigned but cannot use, because its epoch ended first.
    -- received_by_end: the highest lower number whose first copy arrived before the end. Later arrivals fill no gap.
    select
        entry.* except (sequence_hash),
        -- Spark knows that the rows are partitioned by this column, but not by the entry's copy of it.
        sequence_hash,
        delivers,
        sent,
        ended,
        is_sent,
        comes_after_end,
        delivers and coalesce(passes_or_waits or coalesce(entry.replaced_at, entry.extras.removed_at) >= ended.moment, false)
        and not is_sent and ended is not null and not comes_late as is_given_up,
        int(coalesce(
            kind = 'message'
            and if(entry.holds_whole, entry.is_released and coalesce(entry.release_moment < entry.extras.ends_at, true), entry.is_ready)
            and (is_given_up or (comes_after_end and entry.extras.ready_moment is null)), false
        )) * (1 + entry.stand_ins) as unused_places,
        last(
            case
                when entry.is_first_copy and coalesce(entry.position > entry.threshold, true) and not comes_after_end then entry.position
            end
        ) ignore nulls over before_this as received_by_end,
        waits,
        is_before_end,
        case
            when not waits then null
            else if(exists(stops, stop -> stop.reason = 'parked'), 'parked', if(size(stops) > 0, 'suspended', 'awaiting_acknowledgement'))
        end as delivery_block_reason,
        case when waits then coalesce(try_element_at(stops, 1).number, awaited.number) end as delivery_blocked_by
    from entries
    window before_this as (
        partition by sequence_hash, entry.sequence_id, epoch order by entry.position, entry.arrival_moment
        rows between unbounded preceding and 1 preceding
    )

)

select * from final
