{{ config(materialized='ephemeral', enabled=var('resequencer__subscriptions', none) is not none) }}

{#- Adds the position in the event order to the messages that this run may route. -#}
with landed as (

    select * from {{ ref('int_resequencer__box_new_messages') }}

),

final as (

    select
        intake,
        place,
        message_id,
        arrived_us,
        promoted,
        {{ event_position('arrived_us', 3, 'intake', 'place') }} as at
    from landed

)

select * from final
