{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    The references that this batch creates or changes. One row per message and subscription, and for an instance subscription per
    instance. `is_simple` means that its instance was created for it, and neither has had an event since routing.
-#}
with matches as (

    select * from {{ ref('int_resequencer__box_match_pairs') }}
    where not is_missing and mode in ('plain', 'ordered')

),

lives as (

    select * from {{ instance_step('int_resequencer__box_instances_folded') }}
    union all
    select * from {{ instance_step('int_resequencer__box_unrouted_instances_folded') }}

),

alone as (

    -- Matches without other events. If there are no folded components, skip the join, which would sort all matches.
    select matches.*
    from matches
    {% if has_instance_events() -%}
    where (select count(*) from lives) = 0
    union all
    select matches.*
    from matches
    left anti join (select component from lives) as touched on matches.component = touched.component
    where (select count(*) from lives) > 0
    {%- endif %}

),

got_by_others as (

    select
        intake,
        place
    from {{ ref('int_resequencer__box_routing_results') }}
    where is_got and has_rest

),

routed as (

    -- Unrouted subscriptions receive the messages that no other subscription received.
    select * from alone
    where not is_unrouted
    union all
    select alone.*
    from alone
    left anti join got_by_others on alone.intake = got_by_others.intake and alone.place = got_by_others.place
    where {{ 'alone.is_unrouted' if messagebox_run().get('has_unrouted', true) else 'false' }}

),

final as (

    select
        component,
        mode = 'plain' as is_simple,
        {{ row_of('box_reference', {
            'intake': 'intake', 'place': 'place', 'message_id': 'message_id', 'arrived_us': 'arrived_us', 'subscription': 'subscription',
            'version': 'version',
            'matched_group': 'matched_group', 'instance': "case mode when 'plain' then instance else '' end",
            'founder': "case mode when 'plain' then "
                ~ row_of('box_founder', {'intake': 'intake', 'place': 'place', 'message_id': 'message_id', 'subscription': 'subscription'})
                ~ ' end',
            'status_code': 'case when is_stopped then 2 else 1 end', 'at_us': 'at.us',
            'queue': "case when is_stopped then 'QS' when is_acknowledged then 'Q' else 'done' end",
            'reason': "case when is_stopped then 'subscription_stopped' end", 'is_resumable': 'true',
            'enqueued_us': 'case when not is_stopped then at.us end',
            'suspended_us': 'case when is_stopped then at.us end',
            'settled_us': 'case when not is_stopped and not is_acknowledged then at.us end',
            'is_acknowledged': 'is_acknowledged', 'is_new': 'true', 'routed_with': 'match_count',
            'entered_as': "case when mode = 'ordered' and not is_stopped then " ~ queue_entry_order('at') ~ ' end',
        }) }} as reference
    from routed
    union all
    select
        lives.component,
        false as is_simple,
        refs.reference
    from lives
        lateral view explode(lives.life.refs) refs as reference

)

select * from final
