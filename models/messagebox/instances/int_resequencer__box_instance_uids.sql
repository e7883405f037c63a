{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    The public uids of existing instances and of those that this batch may create. It is empty if no outcome or action names an instance.
-#}
{%- set run = messagebox_run() %}
-- depends_on: {{ ref('int_resequencer__box_run') }}
-- depends_on: {{ ref('resequencer__arrivals') if settings().arrivals_relation is none }}
-- depends_on: {{ ref('int_resequencer__box_match_pairs') }}
with carried as (

    select * from {{ ref('int_resequencer__box_carried_forward') }}

),

{% if run.names_instances %}
matches as (

    select * from {{ ref('int_resequencer__box_match_pairs') }}
    where not is_missing

),

founded as (

    -- Existing and possible instances, with their founders.
    select
        component,
        instance.instance,
        instance.founder
    from carried
    where instance is not null
    union all
    select
        component,
        instance,
        {{ row_of('box_founder', {'intake': 'intake', 'place': 'place', 'message_id': 'message_id', 'subscription': 'subscription'}) }} as founder
    from matches
    where mode in ('plain', 'line')

),

final as (

    -- Adds the uids that hosts use.
    select
        founded.*,
        coalesce(founded.founder.given, {{ instance_uid('founded.founder') }}) as instance_uid
    from founded
    {{ founders_join('founded.founder') }}

)
{% else %}
final as (

    select
        cast(null as string) as component,
        cast(null as string) as instance,
        cast(null as {{ row_type('box_founder') }}) as founder,
        cast(null as string) as instance_uid
    from carried
    where false

)
{% endif %}

select * from final
