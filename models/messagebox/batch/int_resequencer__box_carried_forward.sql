{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    The open rows of the previous batch: references that are not done, and instances that have not ended. An instance that was created for
    one message and has had no other event has no row of its own. Filtering by the previous run's last batch number lets Spark skip older
    files.
-#}
{%- set run = messagebox_run() %}
with wave as (

    select * from {{ ref('int_resequencer__box_batch') }}

),

final as (

    select
        box.disposition,
        box.component,
        box.reference,
        case
            when box.disposition = 'instance' then box.instance
            when box.kind = 'simple' then {{ row_of('box_instance', {
                'instance': 'box.reference.instance', 'founder': 'box.reference.founder', 'subscription': 'box.subscription',
                'version': 'box.reference.version',
                'state': "case box.reference.queue when 'Q' then 256 else 4 end",
                'reason': "case box.reference.queue when 'QS' then box.reference.reason end",
                'created_us': 'box.reference.at_us', 'changed_us': 'box.reference.at_us', 'reference_count': 1,
            }) }}
        end as instance,
        coalesce(box.spells, cast(array() as array<{{ row_type('box_spell') }}>)) as spells,
        box.kind
    from {{ messagebox_relation() }} as box
    inner join wave on box.batch_group = wave.previous
    where box.disposition in ('open', 'instance') and box.batch_group >= {{ run.last or 0 }}

)

select * from final
