{{ config(materialized='ephemeral', enabled=var('resequencer__subscriptions', none) is not none) }}

{#- One row per reference that is not done, with uids and its queue position. `queue` is Q, or QS if it is suspended. -#}
with references_in_order as (

    select
        *,
        cast(row_number() over (
            partition by host, queue
            order by
                priority asc, case queue when 'Q' then enqueued_us else suspended_us end asc,
                intake asc, arrived_us asc, place asc, subscription asc,
                instance_uid asc
        ) as bigint) as queue_position
    from {{ ref('int_resequencer__box_open_references') }}

),

final as (

    -- queue_id is stable while the reference stays in its queue, and sorts in queue order. place is offset because it can be negative. A
    -- space separates the instance, because it sorts before every character of a name.
    select
        *,
        concat(
            concat_ws(
                '-', lpad(cast(priority as string), 2, '0'),
                lpad(cast(case queue when 'Q' then enqueued_us else suspended_us end as string), 20, '0'),
                lpad(cast(intake as string), 20, '0'), lpad(cast(arrived_us as string), 20, '0'),
                lpad(cast(cast(place as decimal(20, 0)) + 9223372036854775808 as string), 20, '0'), subscription
            ),
            coalesce(concat(' ', instance_uid), '')
        ) as queue_id,
        {{ messagebox_uid('subscription', 'subscription') }} as subscription_uid,
        {{ messagebox_uid('class', 'class') }} as class_uid,
        {{ messagebox_uid('service', 'service') }} as service_uid,
        {{ messagebox_uid('host', 'host') }} as host_uid,
        timestamp_micros(enqueued_us) as enqueued_at
    from references_in_order

)

select * from final
