{{ config(materialized='ephemeral', enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    Instances of ordered subscriptions: one row per sequence and epoch that has not closed. The state follows the ledger's session. It is
    256 before the first release, 8 after it, 2 while a processor has leased it, and 4 while it is suspended.
-#}
{%- if has_ordered_subscriptions() %}
with newest_states as (

    select * from {{ ref('int_resequencer__newest_states') }}
    where not is_closed

),

sessions as (

    select
        ruleset as order_group,
        sequence_id,
        released_count,
        first_us,
        {{ session_columns() }},
        -- A suspension begins at the failed outcome, or when a gap has lasted too long.
        case
            when size(gate.stops) > 0 then greatest(updated_us, coalesce(gate.last_activity_us, updated_us))
            when pending_count > 0 and suspends_us <= clock_us then suspends_us
            else updated_us
        end as changed_us
    from newest_states

),

{% if settings().deliveries is not none %}
leased as (

    select
        ruleset,
        sequence_id,
        max_by(processor, token) as processor,
        max(unix_micros(leased_at)) as leased_us
    from {{ ref('resequencer__leases') }}
    where expires_at > current_timestamp()
    group by ruleset, sequence_id

),
{% else %}
leased as (

    -- Without delivery outcomes there are no leases.
    select
        order_group as ruleset,
        sequence_id,
        cast(null as string) as processor,
        cast(null as bigint) as leased_us
    from sessions
    where false

),
{% endif %}

referenced as (

    select
        instance_uid,
        count(*) as reference_count
    from {{ ref('int_resequencer__box_ordered_references') }}
    group by instance_uid

),

named as (

    select
        sessions.*,
        {{ ordered_instance_uid('sessions') }} as instance_uid
    from sessions

),

final as (

    select
        versions.host,
        named.instance_uid,
        versions.service,
        versions.class,
        leased.processor as process_id,
        case
            when named.status = 'suspended' then 4
            when leased.processor is not null then 2
            when named.released_count > 0 then 8
            else 256
        end as state,
        named.order_group as subscription,
        case when named.status = 'suspended' then named.status_reason end as reason,
        -- The time at which its first message entered the queue. It has none if an action began it, or if that message is not yet
        -- confirmed.
        coalesce(named.first_us, named.changed_us) as created_us,
        greatest(named.changed_us, coalesce(leased.leased_us, named.changed_us)) as changed_us,
        coalesce(referenced.reference_count, 0) as reference_count
    from named
    inner join {{ ref('int_resequencer__box_latest_subscriptions') }} as versions on named.order_group = versions.subscription
    left join leased on named.order_group = leased.ruleset and named.sequence_id = leased.sequence_id
    left join referenced on named.instance_uid = referenced.instance_uid

)
{%- else %}
with final as (

    -- No subscription is ordered.
    select
        host,
        cast(null as string) as instance_uid,
        service,
        class,
        cast(null as string) as process_id,
        cast(null as int) as state,
        subscription,
        cast(null as string) as reason,
        cast(null as bigint) as created_us,
        cast(null as bigint) as changed_us,
        cast(null as bigint) as reference_count
    from {{ ref('int_resequencer__box_latest_subscriptions') }}
    where false

)
{%- endif %}

select * from final
