{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('fifo')) }}

{#- First in, first out (key_type: arrival). Numbers the messages in order of arrival. -#}
with entries as (

    select * from {{ previous_step() }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

counted as (

    -- awaits_number: the message has no number yet. counts: it gets one now.
    -- A message later than the clock gets its number in a later run. A duplicate id (unique_ids) gets none.
    select
        entries.*,
        order_groups.counts_arrivals and entries.kind = 'message' and entries.is_new as awaits_number,
        order_groups.counts_arrivals and entries.kind = 'message' and entries.is_new and entries.is_orderable
        and entries.rejected_as is null as counts
    from entries
    left join order_groups on entries.order_group = order_groups.order_group

),

final as (

    -- The numbers continue from the highest that the sequence has assigned in any epoch.
    select
        * except (position, sequence_number, awaits_number, counts),
        case
            when counts
                then
                    coalesce(max(extras.state.newest_number) over whole_sequence, 0)
                    + count(case when counts then 1 end) over up_to_here
            when not coalesce(awaits_number, false) then sequence_number
        end as sequence_number,
        case
            when counts
                then
                    coalesce(max(extras.state.newest_number) over whole_sequence, 0)
                    + count(case when counts then 1 end) over up_to_here
            else position
        end as position
    from counted
    window
        whole_sequence as (
            partition by sequence_hash, sequence_id order by arrival_moment
            rows between unbounded preceding and unbounded following
        ),
        up_to_here as (partition by sequence_hash, sequence_id order by arrival_moment rows between unbounded preceding and current row)

)

select * from final
