{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    This batch's outcomes and instance actions, resolved to a component or rejected with a problem. An outcome has several rows if several
    instances may have received its message.

    A run sees only open references, but a rebuild sees every message that ever had an id. So a rebuild keeps the runs' verdict on
    whether an outcome is ambiguous. If they accepted it, only one of those references was open, and the others ignore the outcome.
-#}
{%- set run = messagebox_run() %}
-- depends_on: {{ ref('int_resequencer__box_run') }}
-- depends_on: {{ ref('resequencer__arrivals') if settings().arrivals_relation is none }}
with wave as (

    select * from {{ ref('int_resequencer__box_batch') }}

),

outcomes as (

    select
        reported.*,
        {% if replays_outcomes() -%}
        judged.reason is null and reported.at < (
            select max(box.batch.until_place) from {{ messagebox_relation() }} as box
            where box.disposition = 'batch'
        ) as was_accepted,
        {% else -%}
        false as was_accepted,
        {% endif -%}
        coalesce(concat('u', reported.record.message_uid), concat('i', reported.record.message_id)) as message
    from {{ ref('int_resequencer__box_reports') }} as reported
    inner join wave on {{ is_in_messagebox_batch('reported.at') }}
    {% if replays_outcomes() -%}
    left join {{ messagebox_relation() }} as judged
        on judged.disposition = 'rejected' and reported.intake = judged.intake and reported.place = judged.place
    {% endif -%}
    where
        reported.fault is null and reported.kind = 'delivery'
    {% if replays_outcomes() %}
    and judged.reason is distinct from 'ambiguous_message'
    {% endif %}

),

matches as (

    -- The ledger handles the outcomes of ordered subscriptions.
    select * from {{ ref('int_resequencer__box_match_pairs') }}
    where not is_missing

),

carried as (

    select * from {{ ref('int_resequencer__box_carried_forward') }}

),

named as (

    select * from {{ ref('int_resequencer__box_instance_uids') }}

),

acted as (

    select * from {{ ref('int_resequencer__box_instance_actions') }}

),

listeners as (

    select * from {{ ref('int_resequencer__box_instance_subscriptions') }}

),

placed as (

    -- Existing and possible references. One row per message, subscription and component.
    select
        carried.reference.intake,
        carried.reference.place,
        carried.reference.message_id,
        carried.reference.subscription,
        carried.component,
        cast(null as {{ row_type('box_place') }}) as at,
        carried.reference.routed_with,
        carried.reference.subscription as counts_as
    from carried
    where carried.disposition = 'open'
    union all
    select
        matches.intake,
        matches.place,
        matches.message_id,
        matches.subscription,
        coalesce(matches.component, listeners.component) as component,
        matches.at,
        cast(matches.match_count as bigint) as routed_with,
        -- If only one of the matches will receive the message, they count as one.
        case when matches.match_count > 1 then matches.subscription end as counts_as
    from matches
    left join listeners
        on matches.mode = 'listen' and matches.subscription = listeners.subscription and matches.correlation = listeners.correlation
    where matches.mode <> 'ordered'

),

called as (

    -- Adds the names by which an outcome can refer to a message.
    select
        placed.*,
        concat('i', placed.message_id) as message
    from placed
    {% if run.names_messages -%}
    union all
    select
        placed.*,
        concat('u', {{ founder_message_uid('placed') }}) as message
    from placed
    {{ founders_join('placed') }}
    {%- endif %}

),

meant as (

    -- One row per outcome, with its candidate references.
    select
        outcomes.intake,
        outcomes.place,
        collect_set(struct(called.intake, called.place, called.counts_as)) as found,
        collect_set(struct(called.intake, called.place, called.subscription, called.component)) as places,
        max(called.routed_with) as routed_with,
        max(outcomes.was_accepted) and size(collect_set(struct(called.intake, called.place))) > 1 as is_id_reused
    from outcomes
    inner join called on outcomes.message = called.message and (called.at is null or outcomes.at > called.at)
    left join named on outcomes.record.instance_uid = named.instance_uid
    where coalesce(outcomes.record.subscription = called.subscription, true) and coalesce(named.component = called.component, true)
    group by outcomes.intake, outcomes.place

),

final as (

    select
        kind,
        action as what,
        record,
        raw_record,
        intake,
        place,
        at,
        component,
        instance,
        founder,
        version,
        correlation,
        cast(null as struct<intake: bigint, place: bigint, subscription: string>) as reference,
        problem
    from acted
    union all
    select
        outcomes.kind,
        outcomes.record.outcome as what,
        outcomes.record,
        outcomes.raw_record,
        outcomes.intake,
        outcomes.place,
        outcomes.at,
        meant_at.component,
        coalesce(named.instance, concat('h', outcomes.record.instance_uid)) as instance,
        cast(null as {{ row_type('box_founder') }}) as founder,
        cast(null as bigint) as version,
        cast(null as string) as correlation,
        case when meant_at.component is not null then struct(meant_at.intake, meant_at.place, meant_at.subscription) end as reference,
        case
            when meant.found is null then 'unknown_message'
            when meant.is_id_reused and meant_at.component is not null then null
            when meant.is_id_reused then 'no_attempt'
            when size(meant.found) > 1 then 'ambiguous_message'
            when outcomes.record.subscription is null and outcomes.record.instance_uid is null and meant.routed_with > 1
                then 'ambiguous_message'
            when meant_at.component is null then 'no_attempt'
        end as problem
    from outcomes
    left join meant on outcomes.intake = meant.intake and outcomes.place = meant.place
    left join named on outcomes.record.instance_uid = named.instance_uid
        lateral view outer inline(
            case when size(meant.found) = 1 or meant.is_id_reused then meant.places end
        ) meant_at as intake, place, subscription, component

)

select * from final
