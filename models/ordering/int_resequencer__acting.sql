{{ config(materialized='ephemeral') }}

{#- For the fold of int_resequencer__restarts: what operators do with sequences or with what waits in them, and what ends a silence. -#}
-- depends_on: {{ ref('int_resequencer__noted') }}
with ends_and_resets as (

    select * from {{ ref('int_resequencer__ends_and_resets') }}

),

drops as (

    select * from {{ ref('int_resequencer__drops') }}

),

actions as (

    -- One row per action; and where sequences expire, one per sequence with all that is reported of it.
    select
        sequence_key,
        array({{ event('came_at', 'action', position_of('begins_at')) }}) as events,
        cast(null as array<string>) as failing
    from ends_and_resets
    union all
    select
        sequence_key,
        array({{ event('came_at', "'drop'", 'from_position', to_position='to_position') }}) as events,
        null as failing
    from drops
    {% if has_mode('expire_us') %}
    union all
    select
        sequence_key,
        transform(events, one -> {{ event('one.came_at', 'one.action', 'null', of_message='one.subject') }}) as events,
        failing
    from {{ ref('int_resequencer__noted') }}
    {% endif %}

),

final as (

    -- One row per sequence that operators act on, or of which something is reported.
    select
        sequence_key,
        array_sort(flatten(collect_list(events))) as events,
        max(failing) as failing
    from actions
    group by sequence_key

)

select * from final
