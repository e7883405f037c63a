{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#- This batch's actions on instances. One row per action, with its component or its problem. -#}
with wave as (

    select * from {{ ref('int_resequencer__box_batch') }}

),

reported as (

    select reported.*
    from {{ ref('int_resequencer__box_outcomes_and_actions') }} as reported
    inner join wave on {{ is_in_messagebox_batch('reported.at') }}
    where
        reported.fault is null
        and reported.action in (
            'subscribe', 'unsubscribe', 'ready', 'begin', 'dehydrate', 'break', 'suspend', 'resume', 'complete', 'terminate'
        )

),

named as (

    select * from {{ ref('int_resequencer__box_instance_uids') }}

),

definitions as (

    select
        statuses.subscription,
        statuses.version,
        statuses.from_place,
        statuses.until_place,
        definitions.definition.kind,
        definitions.definition.correlate
    from {{ ref('int_resequencer__box_subscription_periods') }} as statuses
    inner join {{ ref('int_resequencer__box_subscription_definitions') }} as definitions
        on statuses.subscription = definitions.subscription and statuses.version = definitions.version
    where statuses.status <> 'removed'

),

final as (

    -- An unknown instance may be one that a host creates itself.
    select
        reported.*,
        definitions.version,
        coalesce(named.component, concat('h', reported.record.instance_uid)) as component,
        coalesce(named.instance, concat('h', reported.record.instance_uid)) as instance,
        coalesce(named.founder, {{ row_of('box_founder', {'given': 'reported.record.instance_uid'}) }}) as founder,
        case
            when
                reported.record.`values` is not null
                and not coalesce(exists(definitions.correlate, name -> reported.record.`values`[name] is null), false)
                then {{ correlation_key(
                    'coalesce(definitions.correlate, map_keys(reported.record.`values`))', 'reported.record.`values`'
                ) }}
        end as correlation,
        case
            when reported.action = 'subscribe' and definitions.subscription is null then 'unknown_subscription'
            when reported.action = 'subscribe' and definitions.kind <> 'instance' then 'not_applicable'
            when reported.record.`values` is not null and exists(definitions.correlate, name -> reported.record.`values`[name] is null)
                then 'missing_field'
        end as problem
    from reported
    left join named on reported.record.instance_uid = named.instance_uid
    left join definitions
        on
            reported.record.subscription = definitions.subscription
            and reported.at >= definitions.from_place and (definitions.until_place is null or reported.at < definitions.until_place)

)

select * from final
