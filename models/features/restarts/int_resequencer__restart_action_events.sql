{{ config(materialized='ephemeral', enabled=feature_enabled('restarts')) }}

{#- Collects each sequence's operator actions and other activity for int_resequencer__restarts_folded. -#}
with ends_and_resets as (

    select * from {{ ref_or_empty('int_resequencer__close_and_reset_actions') }}

),

drops as (

    select * from {{ ref_or_empty('int_resequencer__drop_actions') }}

),

actions as (

    -- One row per action. With expire_after, also one row per sequence with its outcomes and other activity.
    select
        sequence_hash,
        array({{ restart_event('arrival_moment', 'action', position_of('begins_at')) }}) as events,
        cast(null as array<string>) as failing
    from ends_and_resets
    union all
    select
        sequence_hash,
        array({{ restart_event('arrival_moment', "'drop'", 'from_position', to_position='to_position') }}) as events,
        null as failing
    from drops
    union all
    select
        sequence_hash,
        transform(events, one -> {{ restart_event('one.arrival_moment', 'one.action', 'null', of_message='one.subject') }}) as events,
        failing
    from {{ ref_or_empty('int_resequencer__activity_events') }}

),

final as (

    -- One row per sequence that has actions or outcomes.
    select
        sequence_hash,
        array_sort(flatten(collect_list(events))) as events,
        max(failing) as failing
    from actions
    group by sequence_hash

)

select * from final
