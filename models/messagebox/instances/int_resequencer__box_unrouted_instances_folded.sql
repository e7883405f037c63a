{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    Like int_resequencer__box_instances_folded, for components that start with an unrouted message (`match: unrouted`) and have further
    events.
-#}
with events as (

    select * from {{ ref('int_resequencer__box_instance_events') }}

),

unrouted as (

    select distinct component from events
    where is_unrouted

),

left_over as (

    -- A message that another subscription received starts nothing here.
    select
        events.component,
        events.event
    from events
    left semi join unrouted on events.component = unrouted.component
    left join {{ ref('int_resequencer__box_routing_results') }} as got
        on events.is_unrouted and events.event.intake = got.intake and events.event.place = got.place
    where not coalesce(got.is_got, false)

),

carried as (

    select * from {{ ref('int_resequencer__box_carried_forward') }}

),

gathered as (

    select
        component,
        array_sort(collect_list(event)) as events
    from left_over
    group by component

),

begun as (

    {{ with_previous_instance_state('gathered', 'carried') }}

),

final as (

    select
        component,
        aggregate(events, before, (state, event) -> {{ next_instance_state() }}) as life
    from begun

)

select * from final
