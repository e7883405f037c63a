{{ config(materialized='ephemeral', enabled=feature_enabled('buffer_limit')) }}

{#-
    Limits how many messages of a sequence are held at the end of a run (session_size). on_overflow decides what happens above the
    limit. `release` releases the lowest messages until the rest fit, plus those that follow the last one without a gap. `bypass`
    rejects the newest arrivals of this run. `fail` stops the run.

    The limit is checked at each run's clock, so the result depends on when runs happen.
-#}
with leaving as (

    select * from {{ previous_step() }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

held as (

    -- One row per entry, with whether it is held.
    select
        leaving.*,
        order_groups.session_size,
        order_groups.on_overflow,
        order_groups.heartbeat_us,
        leaving.kind = 'message' and leaving.is_queued and not leaving.is_released and not leaving.is_ready as is_held
    from leaving
    left join order_groups on leaving.order_group = order_groups.order_group

),

counted as (

    -- Counts the held messages of the epoch: the excess over the limit, those up to this entry, and the newer ones of this run.
    select
        *,
        (count(case when is_held then 1 end) over whole_sequence) - session_size as overflowing,
        count(case when is_held then 1 end) over up_to_here as held_so_far,
        count(case when is_held and is_new then 1 end) over newest_first as newer_held,
        -- Groups the messages that are released together: an island of consecutive numbers, or equal sorted keys.
        case algorithm
            when 'contiguous' then position - (count(case when is_accepted then 1 end) over up_to_here - 1)
            when 'sorted' then position
        end as together
    from held
    window
        whole_sequence as (partition by sequence_hash, sequence_id, epoch),
        up_to_here as (
            partition by sequence_hash, sequence_id, epoch order by session_end_us, position, arrival_moment
            rows between unbounded preceding and current row
        ),
        newest_first as (
            partition by sequence_hash, sequence_id, epoch order by arrival_moment desc rows between unbounded preceding and 1 preceding
        )

),

reaching as (

    -- Finds the highest group that must be released. All of its messages are released.
    select
        *,
        max(case when is_held and held_so_far <= overflowing then together end) over whole_sequence as leaves_up_to
    from counted
    window whole_sequence as (partition by sequence_hash, sequence_id, epoch)

),

overflowing as (

    -- Flags the entries that overflow. Without session_size, `overflowing` is null and no entry does.
    select
        *,
        is_held and coalesce(overflowing > 0, false) and coalesce(case
            when on_overflow = 'bypass' then is_new and newer_held < overflowing
            else held_so_far <= overflowing or together <= leaves_up_to
        end, false) as overflows
    from reaching

),

final as (

    -- With on_overflow: release, an overflowing message is ready at the clock. It is released then, or at the next tick.
    select
        * except (
            release_moment, ready_moment, release_us, is_ready, is_released, is_queued,
            session_size, heartbeat_us, is_held, overflowing, held_so_far, newer_held, together, leaves_up_to, overflows, on_overflow
        ),
        case
            when not overflows then null
            when on_overflow = 'fail'
                then raise_error(concat(
                    'resequencer__rulesets ', message.ruleset, '.session_size is ', session_size,
                    ', but of the group "', sequence_id, '" ', session_size + overflowing,
                    ' messages would be held. The run stops because on_overflow is fail. ',
                    'Set a larger session_size, or on_overflow: release or bypass.'
                ))
            else on_overflow
        end as overflow,
        case
            when overflows and on_overflow = 'release' then {{ moment_after('(select batch.clock_us from batch)') }}
            else ready_moment
        end as ready_moment,
        case
            when overflows and on_overflow = 'release' then {{ moment_after('(select batch.clock_us from batch)') }} else release_moment
        end as release_moment,
        case
            when overflows and on_overflow = 'release'
                then (select batch.clock_us from batch) + coalesce(pmod(-(select batch.clock_us from batch), heartbeat_us), 0)
            else release_us
        end as release_us,
        is_ready or (overflows and on_overflow = 'release') as is_ready,
        is_released
        or (
            overflows and on_overflow = 'release' and coalesce(pmod(-(select batch.clock_us from batch), heartbeat_us), 0) = 0
        ) as is_released,
        is_queued and not (overflows and on_overflow = 'bypass') as is_queued
    from overflowing

)

select * from final
