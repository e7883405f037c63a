{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    Runs the instance state machine (macro next_instance_state) for convoys, instances that wait for values, and all other instances that have an
    event. One row per component, and more for a long one.

    Each step of the machine reads all open references. Most events of a convoy need no step, because they change nothing for other
    messages: further messages, `delivered` outcomes and reports of progress. These routine events are applied together, after the
    last other event before them. The component of a convoy is named l<subscription>/<correlation>.
-#}
{%- set finished = {'refs': "result.queue = 'done'", 'spells': 'result.until_place is not null', 'steps': 'true', 'answers': 'true'} %}
with events as (

    select * from {{ ref('int_resequencer__box_instance_events') }}

),

unrouted as (

    select distinct component from events
    where is_unrouted

),

carried as (

    select * from {{ ref('int_resequencer__box_carried_forward') }}

),

sure as (

    -- Leave out components that exist only if no other subscription receives their message.
    select events.*
    from events
    left anti join unrouted on events.component = unrouted.component

),

together as (

    select
        component,
        event
    from sure
    distribute by component

),

reports as (

    -- A second `delivered` for a message is not routine, and neither is one for another subscription that the convoy waits for.
    select
        *,
        case
            when startswith(component, 'l') and {{ state_of_progress('event.what') }} is not null then 'progress'
            when
                startswith(component, concat('l', event.subscription, '/')) and event.what = 'delivered'
                and lag(event.what) over of_reference is distinct from 'delivered'
                then 'delivery'
        end as report,
        event.what = 'message' and event.mode = 'line' as is_in_line
    from together
    window of_reference as (partition by component, event.intake, event.place, event.subscription order by event)

),

routines as (

    -- Any other event may have ended the convoy. So the next message gets a step, which can create a new instance.
    select
        component,
        event,
        case
            when row_number() over in_order = 1 then null
            when is_in_line and lag(case when report is null then is_in_line end) ignore nulls over in_order then 'follower'
            else report
        end as routine
    from reports
    window in_order as (partition by component order by event)

),

numbered as (

    select
        *,
        row_number() over (partition by component order by event) as nth,
        count_if(routine is null) over (partition by component order by event rows between unbounded preceding and current row) as turn
    from routines

),

turns as (

    -- One row per step: its event, and the routine events after it.
    select
        component,
        turn,
        first(case when routine is null then event end, true) as event,
        collect_list(case
            when routine = 'follower' then struct(
                event.at.us, event.intake, event.place, event.message_id, event.arrived_us, event.version, event.matched_group,
                event.is_acknowledged, event.routed_with
            )
        end) as followers,
        collect_list(case
            when routine = 'delivery' then struct(
                event.intake, event.place, event.subscription, event.instance, event.at.us, event.input_intake, event.input_place
            )
        end) as deliveries,
        sort_array(collect_list(case
            when routine = 'progress' then struct(
                nth, event.at.us, event.what, event.instance, event.process_id, event.said_by, event.input_intake, event.input_place
            )
        end)) as progress
    from numbered
    group by component, turn

),

gathered as (

    -- The shuffle frees the memory of the windows before the fold needs it.
    select /*+ rebalance(component) */
        component,
        sort_array(collect_list(struct(turn, event, followers, deliveries, progress))) as turns
    from turns
    group by component

),

begun as (

    {{ with_previous_instance_state('gathered', 'carried') }}

),

{% set followed = with_large_value(
    'stepped', with_value('event', 'turn.event', next_instance_state()), state_after_followers('stepped', 'turn.event', 'turn.followers')
) -%}
{%- set delivered = with_large_value('followed', followed, state_after_deliveries('followed', 'turn.deliveries')) -%}
{%- set progressed = with_large_value('delivered', delivered, state_after_progress('delivered', 'turn.progress')) -%}

final as (

    -- The outer `aggregate` only names the result, as with_large_value does.
    -- sqlfluff misjudges the indentation around call blocks.
    -- noqa: disable=LT02
    select
        component,
        explode(aggregate(
            array(),
            {% call fold_in_parts('turns', 'before', row_fields().box_life, finished) %}
                (state, turn) -> {{ progressed }}
            {% endcall %},
            (whole, unused) -> whole,
            whole -> {{ instance_state_rows('whole') }}
        )) as life
    from begun
    -- noqa: enable=LT02

)

select * from final
