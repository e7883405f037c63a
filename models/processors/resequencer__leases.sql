{{
    config(
        materialized='resequencer_state',
        full_refresh=false,
        enabled=var('resequencer__deliveries', none) is not none,
        post_hook="{{ clean_up_leases() }}",
        tblproperties={
            'delta.isolationLevel': 'Serializable',
            'delta.deletedFileRetentionDuration': version_retention(),
            'delta.logRetentionDuration': version_retention(),
        },
    )
}}

{#- The table is created empty. Only processors write rows (python/resequencer/processing/leases.py). A run never changes them. -#}
{%- do depend_on_table('resequencer__subscriptions') -%}
with final as (

    select
        cast(null as string) as ruleset,
        cast(null as string) as sequence_id,
        cast(null as string) as processor,
        cast(null as bigint) as token,
        cast(null as timestamp) as leased_at,
        cast(null as timestamp) as renewed_at,
        cast(null as timestamp) as expires_at
    where false

)

select * from final
