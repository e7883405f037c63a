{{ config(materialized='ephemeral', enabled=var('resequencer__subscriptions', none) is not none) }}

{#- One row per subscription version, with its parsed definition and its position in the event order. -#}
{%- set run = messagebox_run() %}
-- depends_on: {{ ref('int_resequencer__box_run') }}
-- depends_on: {{ ref('int_resequencer__box_latest_subscriptions') }}
with versions as (

    select * from {{ ref('resequencer__subscription_versions') }}

),

{% if settings().route_by == 'newest' and run.is_rebuild %}
chosen as (

    -- Route all of history by the current definitions.
    select
        * except (valid_from, valid_from_run),
        cast(null as timestamp) as valid_from,
        cast(0 as bigint) as valid_from_run
    from {{ ref('int_resequencer__box_latest_subscriptions') }}
    where not is_removed

),
{% else %}
chosen as (

    select * from versions

),
{% endif %}

final as (

    select
        subscription,
        version,
        is_removed,
        from_json(definition, {{ sql_text(row_type('box_definition')) }}) as definition,
        {{ row_of('box_place', {
            'us': 'coalesce(unix_micros(valid_from), -9223372036854775808)', 'is_late': 'case when valid_from is null then 0 else 1 end',
            'run': 'case when valid_from is null then 0 else valid_from_run end', 'rank': 0,
            'own_us': 'coalesce(unix_micros(valid_from), -9223372036854775808)', 'intake': 0, 'place': 0, 'turn': 0,
        }) }} as at
    from chosen

)

select * from final
