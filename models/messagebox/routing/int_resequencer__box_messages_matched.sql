{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    One row per message to route, with all its matching subscriptions. A message looks up candidates by its property values, with one
    lookup per signature. The remaining predicates are evaluated only for those candidates.
    The predicate index is referenced directly by each reader, so that it is computed once.
-#}
{%- set found = index_signatures() %}
{%- set in_use = filters_in_use() %}
-- depends_on: {{ ref('int_resequencer__box_run') }}
with tries as (

    select * from {{ ref('int_resequencer__box_messages_to_route') }}

),

for_every_message as (

    -- Groups without a lookup key, and the properties that any group still has to compare as numbers.
    select
        collect_list(case when signature is null then candidate end) as candidates,
        array_distinct(flatten(collect_set(transform(
            filter(flatten(array_append(candidate.earlier, candidate.rest)), p -> exists(p.operands, o -> o.type = 'number')),
            p -> p.property
        )))) as numbered
    from {{ ref('int_resequencer__box_predicate_index') }}

),

{% for one in found %}
lookup_{{ loop.index }} as (

    select
        key,
        collect_list(candidate) as candidates
    from {{ ref('int_resequencer__box_predicate_index') }}
    where signature = {{ sql_text(one.text) }}
    group by key

),

{% endfor %}
{% if in_use -%}
met as (

    -- Service Bus filters are evaluated for every message.
    select
        tried.tries.*,
        array_compact(array(
            {%- for one in in_use %}
            case when {{ one.sql }} then {{ sql_text(one.text) }} end{{ ',' if not loop.last }}
            {%- endfor %}
        )) as met
    from (
        select
            struct(tries.*) as tries,
            {{ columns_of_filters('tries.promoted') }}
        from tries
    ) as tried

),

lookup_filters as (

    select map_from_entries(collect_list(struct(filter_text, candidates))) as by_filter
    from (
        select
            key[0] as filter_text,
            collect_list(candidate) as candidates
        from {{ ref('int_resequencer__box_predicate_index') }}
        where signature = 'filter'
        group by key[0]
    ) as grouped

),

{% endif -%}
looked_up as (

    -- Broadcast the definitions, which fit in memory, so that messages are not shuffled.
    select{% if found %} /*+ broadcast({% for one in found %}lookup_{{ loop.index }}{{ ', ' if not loop.last }}{% endfor %}) */{% endif %}
        tries.*,
        case when tries.is_now then {{ numeric_properties('tries.promoted', 'for_every_message.numbered') }} end as numbers,
        case when tries.is_now then flatten(array_compact(array(
            for_every_message.candidates
            {%- for one in found %},
            lookup_{{ loop.index }}.candidates
            {%- endfor %}
            {%- if in_use %},
            flatten(array_compact(transform(tries.met, text -> lookup_filters.by_filter[text])))
            {%- endif %}
        ))) else array() end as candidates
    from {{ 'met' if in_use else 'tries' }} as tries
    cross join for_every_message
    {{ 'cross join lookup_filters' if in_use }}
    {% for one in found -%}
    left join lookup_{{ loop.index }}
        on array(
            {%- for part in one.parts %}
            {{ lookup_text_of(part.type, 'tries.promoted[' ~ sql_text(part.property) ~ ']') }}{{ ',' if not loop.last }}
            {%- endfor %}
        ) = lookup_{{ loop.index }}.key
    {% endfor %}

),

matching as (

    -- A subscription matches once, by its lowest group. A backfill of an unrouted subscription takes only open routing failures.
    select
        * except (numbers, candidates{{ ', met' if in_use }}),
        filter(
            candidates, candidate -> candidate.from_place <= at and (candidate.until_place is null or at < candidate.until_place)
            and (only_subscription is null or candidate.subscription = only_subscription)
            and not (candidate.is_unrouted and coalesce(asked, '') = 'backfill' and not has_failed)
            and forall(candidate.rest, p -> {{ predicate_holds('p', 'promoted', 'numbers') }})
            and not exists(candidate.earlier, predicates -> forall(predicates, p -> {{ predicate_holds('p', 'promoted', 'numbers') }}))
        ) as candidates
    from looked_up

),

correlated as (

    -- Adds the correlation values. The properties are not needed after this. A convoy's values get a prefix, so that other subscriptions
    -- and hosts cannot address it as a waiting instance.
    select
        * except (promoted, candidates),
        transform(candidates, m -> struct(
            m.subscription, m.version, m.matched_group, m.is_stopped, m.is_unrouted, m.is_once, m.is_acknowledged, m.mode,
            {{ lacks_correlation('m.correlate', 'promoted') }} as is_missing,
            case
                when size(m.correlate) = 0 then '{}'
                when {{ lacks_correlation('m.correlate', 'promoted') }} then null
                else concat(case when m.mode = 'line' then 'line ' else '' end, {{ correlation_key('m.correlate', 'promoted') }})
            end as correlation
        )) as matches
    from matching

),

judged as (

    select
        *,
        exists(matches, m -> not m.is_unrouted and m.mode <> 'listen' and not m.is_missing) as is_sure
    from correlated

),

final as (

    -- A message that is certain to be received does not go to unrouted subscriptions.
    select
        * except (matches),
        case when is_sure then filter(matches, m -> not m.is_unrouted) else matches end as matches
    from judged

)

select * from final
