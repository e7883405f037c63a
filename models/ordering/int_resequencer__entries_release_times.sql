{{ config(materialized='ephemeral') }}

with timed as (

    select * from {{ ref('int_resequencer__releases_on_heartbeat') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

overtaken as (

    -- One row per entry. What is held above the last number when that becomes known is overtaken by it.
    select
        *,
        coalesce(position > last.position and not coalesce(release_moment < last.known_at, false), false) as is_overtaken
    from timed

),

standing as (

    -- Whether it stands in line (or stood there in an earlier run and waits to leave), and whether it is ready by the clock.
    select
        *,
        kind in ('message', 'fill') and is_orderable and not is_claimed
        and (is_accepted or extras.ready_moment is not null) and not (is_overtaken and (is_accepted or holds_whole)) as is_queued,
        coalesce(
            extras.ready_moment is not null
            or (
                is_accepted and not is_claimed and ready_moment.us <= (select batch.clock_us from batch)
                and (last is null or position <= last.position or ready_moment < last.known_at)
            ),
            false
        ) as is_ready
    from overtaken

),

final as (

    -- One row per entry, with whether it leaves by the clock.
    select
        *,
        is_queued and coalesce(release_us <= (select batch.clock_us from batch), false) as is_released
    from standing

)

select * from final
