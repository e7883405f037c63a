{{
    config_with_settings(
        ['resequencer__subscriptions'],
        materialized='resequencer_state',
        partition_by=['version'],
        full_refresh=false,
        pre_hook=["{{ delete_unused_subscription_versions() }}"],
        enabled=var('resequencer__subscriptions', none) is not none,
    )
}}

{#-
    Stores new, changed and removed subscriptions as the next version. A version applies from the previous run's clock, and is overwritten
    if no batch has used it yet.
-#}
{%- do check_subscriptions_model() -%}
{%- set existing = load_relation(this) if execute else none -%}
{%- set last = newest_messagebox_batch() or {} if execute else {} -%}
{%- set run = last.get('run', 0) + 1 -%}
{%- set version = (max_partition_value(existing, 'version', 'valid_from_run < ' ~ run) or 0) + 1 -%}
{%- do plan_write(version) %}
with settings as (

    {{ subscription_definition_rows() }}

),

{% if existing is not none %}
used as (

    select * from {{ this }}
    where valid_from_run < {{ run }}

),

in_force as (

    -- The newest version of each subscription.
    select newest.*
    from (
        select max_by(struct(*), version) as newest
        from used
        group by subscription
    ) as newest_of_each

),
{% else %}
in_force as (

    select
        *,
        cast(0 as bigint) as version,
        false as is_removed
    from settings
    where false

),
{% endif %}

changed as (

    select
        coalesce(settings.subscription, in_force.subscription) as subscription,
        settings.subscription is null as is_removed,
        coalesce(settings.definition, in_force.definition) as definition,
        coalesce(settings.content_hash, in_force.content_hash) as content_hash
    from settings
    full outer join in_force on settings.subscription = in_force.subscription
    where
        in_force.subscription is null
        or (settings.subscription is null and not in_force.is_removed)
        or (settings.subscription is not null and (in_force.is_removed or settings.content_hash <> in_force.content_hash))

),

parsed as (

    select
        *,
        from_json(definition, {{ sql_text(row_type('box_definition')) }}) as parts
    from changed

),

final as (

    select
        subscription,
        timestamp_micros({{ last.get('last_clock_us') | tojson }}) as valid_from,
        is_removed,
        parts.service,
        parts.class,
        parts.host,
        parts.kind,
        parts.status,
        parts.priority,
        parts.delivery,
        definition,
        content_hash,
        cast({{ run }} as bigint) as valid_from_run,
        cast({{ version }} as bigint) as version
    from parsed

)

select * from final
{%- if execute and model_relation('resequencer__messagebox') is not none %}
{{ concurrent_write_guard("select newest.batch.run from " ~ model_relation('resequencer__messagebox') ~ " as newest where newest.disposition = 'current'", run) }}
{%- endif %}
