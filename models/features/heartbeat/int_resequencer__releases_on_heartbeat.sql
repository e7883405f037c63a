{{ config(materialized='ephemeral') }}

{#- What is ready leaves at the next multiple of heartbeat since 1970. -#}
-- depends_on: {{ ref('int_resequencer__order_groups') }}
with ready as (

    select * from {{ ref('int_resequencer__partial_sequences_released') }}

),

{% if has_mode('heartbeat_us') %}
order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

final as (

    -- One row per entry, with when it leaves: at a tick where its order group has a heartbeat.
    select
        ready.*,
        ready.release_moment.us + coalesce(pmod(-ready.release_moment.us, order_groups.heartbeat_us), 0) as release_us
    from ready
    left join order_groups on ready.order_group = order_groups.order_group

)
{% else %}
final as (

    -- One row per entry, which leaves as soon as it can.
    select
        *,
        release_moment.us as release_us
    from ready

)
{% endif %}

select * from final
