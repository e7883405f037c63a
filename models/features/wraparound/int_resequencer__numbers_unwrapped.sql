{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('wraparound')) }}

{#- Turns a wrapping counter (wrap_at) into a position that keeps growing (RFC 1982, serial number arithmetic). -#}
with entries as (

    select * from {{ previous_step() }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

counters as (

    -- counts: the entry is a new message with a wrapping counter.
    select
        entries.*,
        order_groups.wrap_at - order_groups.wrap_to as counter_count,
        order_groups.wrap_at is not null and not order_groups.follows
        and entries.kind = 'message' and entries.is_orderable and entries.is_new and entries.rejected_as is null as counts
    from entries
    left join order_groups on entries.order_group = order_groups.order_group

),

compared as (

    -- Adds the previous counter value, and the extended number that the sequence had reached, or else its start.
    select
        *,
        coalesce(
            max(extras.state.newest_number) over whole_sequence,
            start_position,
            first_value(case when counts then position end) ignore nulls over whole_sequence
        ) as base,
        last(case when counts then position end) ignore nulls over before_this as position_before
    from counters
    window
        whole_sequence as (
            partition by sequence_hash, sequence_id order by arrival_moment
            rows between unbounded preceding and unbounded following
        ),
        before_this as (partition by sequence_hash, sequence_id order by arrival_moment rows between unbounded preceding and 1 preceding)

),

moved as (

    -- Between two arrivals the counter moves by less than half its range, forwards or backwards.
    select
        *,
        case
            when counts
                then pmod(position - coalesce(position_before, base) + counter_count div 2, counter_count) - counter_count div 2
        end as moved
    from compared

),

final as (

    -- The extended number is the base plus the sum of the moves.
    select
        * except (position, sequence_number, counter_count, counts, base, position_before, moved),
        case when moved is not null then base + sum(moved) over up_to_here else sequence_number end as sequence_number,
        case when moved is not null then base + sum(moved) over up_to_here else position end as position
    from moved
    window up_to_here as (partition by sequence_hash, sequence_id order by arrival_moment rows between unbounded preceding and current row)

)

select * from final
