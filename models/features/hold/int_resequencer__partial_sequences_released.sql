{{ config(materialized='ephemeral', enabled=feature_enabled('partial_release')) }}

{#-
    Releases an incomplete held sequence partial_after after the first arrival of its epoch, and ends the epoch. Gaps up to a last
    number that is known by then are skipped. Messages that arrive from then on are after the end.
-#}
with held as (

    select * from {{ previous_step() }}

),

order_groups as (

    select
        order_group,
        partial_us as after_us
    from {{ ref('int_resequencer__order_groups') }}

),

timed as (

    -- Finds when partial_after ends the epoch, unless it has closed already. ends_at below is null if it completes before that.
    select
        held.*,
        case
            when max(case when held.kind = 'state' then held.extras.state.closed_us end) over whole_epoch is null then coalesce(
                max(case when held.kind = 'state' then held.extras.state.first_us end) over whole_epoch,
                min(case when held.kind = 'message' and held.is_orderable then held.arrival_moment.us end) over whole_epoch
            ) + order_groups.after_us
        end as partial_us,
        min(case when held.holds_whole then held.release_moment end) over whole_epoch as whole_at
    from held
    left join order_groups on held.order_group = order_groups.order_group
    window whole_epoch as (partition by held.sequence_hash, held.sequence_id, held.epoch)

),

ending as (

    select
        * except (partial_us, whole_at),
        case when coalesce(whole_at >= {{ moment_of_timer('partial_us') }}, true) then {{ moment_of_timer('partial_us') }} end as ends_at
    from timed

),

leaving as (

    -- leaves_in_part: it arrived before the end, and is not above a known last number. is_behind: it arrived at or after the end.
    select
        *,
        kind in ('message', 'fill') and (is_accepted or extras.ready_moment is not null)
        and coalesce(
            arrival_moment < ends_at and (last is null or position <= last.position or last.known_at >= ends_at), false
        ) as leaves_in_part,
        kind in ('message', 'fill') and coalesce(arrival_moment >= ends_at, false) as is_behind
    from ending

),

passing as (

    -- passed: the highest position that is released or skipped at the end.
    select
        *,
        greatest(
            max(case when leaves_in_part then position end) over whole_epoch, threshold,
            case when last.known_at < ends_at then last.position end
        ) as passed,
        coalesce(max(case when kind = 'state' then extras.state.last_position end) over whole_epoch, 0)
        + coalesce(sum(case when leaves_in_part and kind = 'message' then 1 end) over up_to_here, 0) as place_in_part
    from leaving
    window
        whole_epoch as (partition by sequence_hash, sequence_id, epoch),
        up_to_here as (
            partition by sequence_hash, sequence_id, epoch order by position, arrival_moment
            rows between unbounded preceding and current row
        )

),

received as (

    -- A partially released message reveals the gaps below it, even if a lower last number is announced later.
    -- Above those messages, the last number reveals the gaps.
    select
        * except (gap_seen_us),
        least(
            gap_seen_us,
            coalesce(
                min(case when leaves_in_part and kind = 'message' then arrival_moment.us end) over here_and_above,
                case when is_behind and last.known_at < ends_at then last.known_at.us end
            )
        ) as gap_seen_us,
        greatest(max(case when is_first_copy and position <= passed then position end) over whole_epoch, threshold) as received_up_to
    from passing
    window
        whole_epoch as (partition by sequence_hash, sequence_id, epoch),
        here_and_above as (partition by sequence_hash, sequence_id, epoch order by position desc)

),

final as (

    -- left_up_to and tail (the missing range above the highest received number) are set on one row per epoch.
    select
        * except (
            leaves_in_part, is_behind, passed, place_in_part, received_up_to,
            is_accepted, is_late, ready_moment, release_moment, previous_ready_moment, release_position
        ),
        is_accepted and not is_behind as is_accepted,
        is_late or coalesce(is_behind and is_first_copy and position <= passed, false) as is_late,
        case when is_behind then null when leaves_in_part then least(ready_moment, ends_at) else ready_moment end as ready_moment,
        case when is_behind then null when leaves_in_part then ends_at else release_moment end as release_moment,
        case when is_behind then ends_at else previous_ready_moment end as previous_ready_moment,
        case when leaves_in_part then place_in_part else release_position end as release_position,
        case
            when writes_state and ends_at.us <= (select batch.clock_us from {{ ref('int_resequencer__current_batch') }} as batch)
                then passed
        end as left_up_to,
        case
            when writes_state and last.known_at < ends_at and coalesce(last.position > received_up_to, last.position >= start_position)
                then named_struct(
                    'range_start', coalesce(try_add(received_up_to, 1), start_position), 'range_end', last.position, 'state', 'skipped',
                    'detected_us', last.known_at.us, 'blocking_us', last.known_at.us
                )
        end as tail
    from received

)

select * from final
