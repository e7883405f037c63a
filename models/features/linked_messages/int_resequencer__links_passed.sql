{{ config(materialized='ephemeral', enabled=feature_enabled('linked_messages')) }}

{#-
    Finds when the threshold passes each new or held linked message (span_to, previous). A message bridges the numbers above the one
    that it needs, up to its position. Its deadline bridges all lower numbers too. The threshold passes a number once that and
    every lower number is bridged, which is a running maximum.
-#}
with entries as (

    select
        sequence_hash, epoch, position, arrival_moment, last, message.body_hash, extras.link.linked_by, extras.link.first,
        extras.link.needs, is_new,
        is_eligible and kind = 'message' and extras.ready_moment is null as is_open,
        -- A sender restart is the deadline of the messages that are held then.
        coalesce(extras.closes_at, {{ deadline_moment() }}) as deadline_moment,
        coalesce(max(case when kind = 'state' then position end) over whole_epoch, try_subtract(start_position, 1)) as threshold,
        max(case when kind = 'state' then extras.state.threshold_released_us end) over whole_epoch as threshold_us,
        max(case when kind = 'range' and skipped.state = 'forgotten' then skipped.range_end end) over whole_epoch as forgotten_to
    from {{ previous_step('contiguous_entries') }}
    where algorithm = 'linked' and is_orderable
    window whole_epoch as (partition by sequence_hash, epoch)

),

messages as (

    -- follows_at_once: the message needs nothing more. With `previous`, later copies of a key bridge nothing.
    -- The bounds are decimals, because the number below the lowest bigint is one of them.
    select
        * except (is_open, linked_by, body_hash),
        arrival_moment as item,
        lag(arrival_moment) over copies <=> arrival_moment as is_identical_row,
        coalesce(needs <= threshold, needs is null) as follows_at_once,
        least(cast(first as decimal(20, 0)) - 1, case when needs > threshold or threshold is null then needs end) as low,
        cast(position as decimal(21, 0)) as high,
        case
            when linked_by = 'previous' and row_number() over copies > 1
                then if(body_hash <> first_value(body_hash) over copies, 'conflicting_duplicate', 'duplicate')
        end as copy_reason
    from entries
    where is_open
    window copies as (partition by sequence_hash, epoch, position order by arrival_moment)

),

spans as (

    -- A message need not bridge the numbers that the one below it has bridged earlier. This keeps long overlaps cheap.
    select
        * except (low, is_identical_row),
        greatest(low, case
            when lag(case when copy_reason is null then low end) over upwards <= low and lag(arrival_moment) over upwards < arrival_moment
                then least(lag(high) over upwards, high - 1)
        end) as low
    from messages
    where not is_identical_row
    window upwards as (partition by sequence_hash, epoch order by position, arrival_moment)

),

pieces as (

    {{ cut_into_pieces('spans') }}

),

bridges as (

    -- bridges_at: when the message bridges this piece. forces_at: when it bridges all lower pieces too.
    select
        * except (item, low, high, follows_at_once, deadline_moment, is_inside, piece_end),
        is_inside and piece_end is not null as is_message,
        coalesce(position <= last.position, true) as is_within_last,
        case
            when piece_end <= threshold then {{ moment_of_timer('-9223372036854775808') }}
            when is_inside and copy_reason is null then arrival_moment
            else {{ last_moment() }}
        end as bridges_at,
        case when is_inside and copy_reason is null then if(follows_at_once, arrival_moment, deadline_moment) end as forces_at
    from pieces

),

bridged as (

    -- Messages above the last number count only until that is known. So each piece has a time with them, and one without.
    select
        * except (bridges_at, forces_at),
        least(min(bridges_at) over this_piece, min(forces_at) over this_and_higher) as bridged_at,
        least(
            min(if(is_within_last, bridges_at, {{ last_moment() }})) over this_piece,
            min(case when is_within_last then forces_at end) over this_and_higher
        ) as bridged_within_last_at
    from bridges
    window
        this_piece as (partition by sequence_hash, epoch, piece),
        this_and_higher as (partition by sequence_hash, epoch order by piece desc)

),

reached as (

    select
        *,
        max(bridged_at) over (partition by sequence_hash, epoch order by piece) as reached_at
    from bridged

),

passed as (

    select
        *,
        max(if(reached_at >= last.known_at, bridged_within_last_at, reached_at))
            over (partition by sequence_hash, epoch order by piece) as passed_at
    from reached

),

final as (

    select
        sequence_hash, epoch, arrival_moment, first, position, needs, copy_reason, threshold, threshold_us, forgotten_to,
        is_new, is_within_last,
        last.known_at as last_known_at,
        nullif(passed_at, {{ last_moment() }}) as passed_at
    from passed
    where is_message

)

select * from final
