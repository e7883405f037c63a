{{ config(materialized='ephemeral', enabled=feature_enabled('restarts')) }}

{#- Joins the results of restarts_folded back to each entry: its epoch, its unwrapped number and its effective arrival. -#}
with entries as (

    select * from {{ previous_step() }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

placed as (

    -- One row per message that the fold has a finding for. Each reader names the fold directly, so that it is computed once.
    select
        sequence_hash,
        sequence_id,
        one.*
    from {{ ref('int_resequencer__restarts_folded') }}
        lateral view explode(found.placed) placed_ as one

),

known as (

    -- One row per entry, with the findings about its sequence and about itself.
    select
        entries.* except (epoch, arrival_moment, position, sequence_number, deadline_us, rejected_as, is_orderable),
        order_groups.follows and entries.is_orderable as follows,
        entries.epoch as epoch_before,
        coalesce(
            restarts.newest_epoch, max(entries.epoch) over (partition by entries.sequence_hash, entries.sequence_id), 1
        ) as newest_epoch,
        coalesce(
            restarts.found.openings,
            cast(array() as array<struct<opened_at: {{ row_type('moment') }}, begins_at: bigint, opened_by: string>>)
        ) as openings,
        entries.is_orderable and coalesce(placed.rejected_as, '') <> 'awaiting_confirmation' as is_orderable,
        entries.arrival_moment as original_arrival,
        coalesce(placed.moved_to, entries.arrival_moment) as arrival_moment,
        coalesce(placed.number, entries.position) as position,
        case
            when placed.number is not null and order_groups.wrap_at is not null then placed.number
            else entries.sequence_number
        end as sequence_number,
        entries.deadline_us + coalesce(placed.moved_to.us - entries.arrival_moment.us, 0) as deadline_us,
        coalesce(entries.rejected_as, placed.rejected_as) as rejected_as,
        case
            when restarts.found is not null and (order_groups.restarts or order_groups.max_gap is not null)
                then struct(restarts.found.reference as position, restarts.found.declarations)
        end as compared_with,
        order_groups.holds_whole,
        order_groups.within_us,
        order_groups.step,
        order_groups.start_number
    from entries
    left join order_groups on entries.order_group = order_groups.order_group
    left join {{ ref('int_resequencer__restarts_folded') }} as restarts
        on entries.is_orderable and entries.sequence_hash = restarts.sequence_hash and entries.sequence_id = restarts.sequence_id
    left join placed
        on
            entries.kind = 'message' and entries.epoch is null and entries.is_orderable
            and entries.sequence_hash = placed.sequence_hash and entries.sequence_id = placed.sequence_id
            and entries.arrival_moment = placed.arrival_moment

),

counted as (

    -- Assigns the epoch. An unconfirmed restart candidate sorts after all epochs.
    select
        *,
        case
            when not coalesce(follows, false) then epoch_before
            when not is_orderable then 4611686018427387904
            else coalesce(epoch_before, newest_epoch + size(filter(openings, one -> one.opened_at <= arrival_moment)))
        end as epoch,
        case when rejected_as is null then filter(openings, one -> one.opened_at = arrival_moment)[0] end as opening
    from known

),

final as (

    -- ends_at: when the next epoch ends this one. Only the newest epoch has a number to compare with.
    select
        * except (compared_with, is_doubtful),
        coalesce(rejected_as = 'too_far_ahead', false) as is_doubtful,
        case when epoch = newest_epoch + size(openings) then compared_with end as compared_with,
        case
            when
                follows and epoch between newest_epoch and newest_epoch + size(openings) - 1
                and openings[cast(epoch - newest_epoch as int)].opened_by = 'restart'
                then openings[cast(epoch - newest_epoch as int)].opened_at
        end as ends_at
    from counted
    where kind <> 'state' or original_arrival is null or not coalesce(follows, false) or opening is not null

)


select * from final
