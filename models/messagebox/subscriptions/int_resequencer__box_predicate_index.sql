{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    The index that messages use to find candidate subscriptions. One row per AND group of a subscription, period in this batch, and lookup
    value (`key`). `signature` names the properties of the key, and is null if the group is not indexed. The macro index_keys chooses them.
    `rest` holds the predicates that are left to evaluate for a candidate.
-#}
{%- set found = index_signatures() %}
-- depends_on: {{ ref('int_resequencer__box_run') }}
with statuses as (

    select * from {{ ref('int_resequencer__box_subscription_periods') }}
    where status in ('started', 'stopped')

),

definitions as (

    select * from {{ ref('int_resequencer__box_subscription_definitions') }}
    where not is_removed

),

in_force as (

    select
        statuses.subscription,
        statuses.version,
        statuses.status = 'stopped' as is_stopped,
        statuses.from_place,
        statuses.until_place,
        definitions.definition
    from statuses
    inner join definitions on statuses.subscription = definitions.subscription and statuses.version = definitions.version

),

grouped as (

    select
        in_force.*,
        alternatives.number + 1 as matched_group,
        alternatives.predicates,
        {{ with_typed_operands('alternatives.predicates') }} as read,
        transform(slice(in_force.definition.groups, 1, alternatives.number), one -> {{ with_typed_operands('one') }}) as earlier,
        {{ index_keys('alternatives.predicates') }} as parts
    from (
        -- A Service Bus filter is a group without predicates.
        select
            *,
            case when definition.filter is null then definition.groups else array(slice(flatten(definition.groups), 1, 0)) end as groups
        from in_force
    ) as in_force
        lateral view posexplode(in_force.groups) alternatives as number, predicates

),

signed as (

    select
        *,
        {{ signature_of('parts') }} as about
    from grouped

),

filed as (

    select
        *,
        definition.filter as filter_text,
        case
            when definition.filter is not null then 'filter'
            when about in {{ sql_texts([''] + found | map(attribute='text') | list) }} then nullif(about, '')
        end as signature
    from signed

),

keyed as (

    -- Each value of a list, and each bucket, is a separate key. Several equalities form one compound key.
    select
        *,
        case
            when signature = 'filter' then array(array(filter_text))
            when signature is null then array(cast(array() as array<string>))
            when size(parts) = 1 then transform(get(parts, 0).keys, one -> array(one))
            else array(transform(parts, part -> get(part.keys, 0)))
        end as ways
    from filed

),

final as (

    select
        signature,
        key,
        struct(
            subscription, version, matched_group, is_stopped, from_place, until_place,
            filter(
                read, p -> signature is null or p.ignore_case
                or not exists(parts, part -> part.operator = p.operator and part.property = p.property)
            ) as rest,
            earlier, definition.is_unrouted, definition.correlate, definition.once as is_once,
            definition.delivery = 'acknowledged' as is_acknowledged,
            case
                when definition.is_ordered then 'ordered' when definition.kind = 'instance' then 'listen'
                when size(definition.correlate) > 0 then 'line' else 'plain'
            end as mode
        ) as candidate
    from keyed
        lateral view explode(ways) as key

)

select * from final
