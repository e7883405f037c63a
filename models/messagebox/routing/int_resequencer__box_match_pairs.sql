{{ config(materialized='ephemeral', enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    One row per message and matching subscription. `component` is null in mode `listen`, which uses the components of the waiting
    instances.
-#}
with matched as (

    -- A message goes either to waiting instances or to `match: unrouted` subscriptions, never to both.
    select
        *,
        greatest(
            size(filter(matches, m -> not m.is_missing and not m.is_unrouted)),
            size(filter(matches, m -> not m.is_missing and m.is_unrouted))
        ) as match_count
    from {{ ref('int_resequencer__box_messages_matched') }}

),

exploded as (

    select
        matched.intake,
        matched.place,
        matched.message_id,
        matched.arrived_us,
        matched.at,
        matched.match_count,
        match.*
    from matched
        lateral view inline(matched.matches) match

),

final as (

    select
        *,
        concat('m', intake, '/', place, '/', subscription) as instance,
        case mode
            when 'plain' then concat('m', intake, '/', place, '/', subscription)
            when 'ordered' then concat('o', intake, '/', place, '/', subscription)
            when 'line' then concat('l', subscription, '/', correlation)
        end as component
    from exploded

)

select * from final
