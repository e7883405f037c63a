{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#- Whether any subscription receives each message, and if not, why. New messages that are certain to be received need no row. -#}
with matched as (

    -- For each message, which subscriptions might receive it, and what might prevent that.
    select
        *,
        exists(matches, m -> m.is_unrouted) as has_rest,
        exists(matches, m -> m.mode = 'listen' and not m.is_missing) as may_listen,
        exists(matches, m -> not m.is_unrouted and m.is_missing) as is_missing
    from {{ ref('int_resequencer__box_messages_matched') }}
    where is_now and (not is_sure or asked is not null)

),

{% if has_instance_events() %}
heard as (

    -- Messages that a waiting instance received in this batch.
    select distinct
        given.reference.intake,
        given.reference.place
    from (select explode(life.refs) as reference from {{ ref('int_resequencer__box_instances_folded') }}) as given
    where given.reference.is_new

),

{% endif %}
enlisted as (

    select
        from_place,
        until_place
    from {{ ref('int_resequencer__box_subscription_periods') }}
    where status in ('started', 'stopped')

),

moments as (

    -- The periods in which any subscription is enlisted.
    select collect_list(struct(from_place, until_place)) as stretches
    from (
        select distinct
            from_place,
            until_place
        from enlisted
    ) as distinct_stretches

),

judged as (

    -- Only messages that match an instance subscription need the join.
    select
        *,
        is_sure as is_got
    from matched
    {% if has_instance_events() -%}
    where not may_listen
    union all
    select
        matched.*,
        matched.is_sure or heard.intake is not null as is_got
    from matched
    left join heard on matched.intake = heard.intake and matched.place = heard.place
    where matched.may_listen
    {%- endif %}

),

final as (

    select
        judged.intake,
        judged.place,
        judged.message_id,
        judged.arrived_us,
        judged.at,
        judged.asked,
        judged.asked_by,
        judged.has_failed,
        judged.is_got,
        judged.has_rest,
        case
            when judged.may_listen then 'no_live_instance'
            when judged.is_missing then 'missing_correlation'
            when exists(moments.stretches, one -> one.from_place <= judged.at and (one.until_place is null or judged.at < one.until_place))
                then 'no_match'
            else 'no_subscription'
        end as reason
    from judged
    cross join moments

)

select * from final
