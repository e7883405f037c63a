{{ config(materialized='ephemeral') }}

-- Step 7 of 8. Compares ready times and release times with this run's clock.
with entries as (

    select * from {{ with_features(ref('int_resequencer__entries_ready_times')) }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

timed as (

    -- Overtaken: the message was still held when a lower number was announced as the last.
    select
        * except (release_delay_us),
        release_moment.us + release_delay_us as release_us,
        coalesce(position > last.position and not coalesce(release_moment < last.known_at, false), false) as is_overtaken
    from entries

),

queued as (

    -- Queued: this run or a later one can release it. extras.ready_moment marks a message that was ready in an earlier run.
    select
        *,
        {{ occupies_number() }} and is_orderable and if(is_accepted, not is_overtaken, extras.ready_moment is not null) as is_queued,
        extras.ready_moment is not null or coalesce(
            is_accepted and ready_moment.us <= (select batch.clock_us from batch)
            and (last is null or position <= last.position or ready_moment < last.known_at),
            false
        ) as is_ready
    from timed

),

final as (

    select
        *,
        is_queued and coalesce(release_us <= (select batch.clock_us from batch), false) as is_released,

        -- For features to overwrite.
        cast(null as string) as forced_verdict,
        cast(null as string) as forced_reason
    from queued

)

select * from final
