{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=var('resequencer__subscriptions', none) is not none) }}

{#-
    The rows of int_resequencer__box_outcomes_and_actions at their final place in the order of events. At one moment outcomes come before messages.
    The exception is an outcome whose own message arrives at that moment: it follows the messages, so that it finds its reference.
-#}
{%- set run = messagebox_run() %}
-- depends_on: {{ ref('int_resequencer__box_run') }}
-- depends_on: {{ ref('int_resequencer__box_messages_matched') }}
-- depends_on: {{ ref('resequencer__arrivals') if settings().arrivals_relation is none }}
with reported as (

    select * from {{ ref('int_resequencer__box_outcomes_and_actions') }}

),

{% if run.inputs_to is not none %}
arriving as (

    -- One row per message of this or a later batch, and name by which an outcome can refer to it.
    select
        concat('i', matched.message_id) as message,
        matched.at
    from {{ ref('int_resequencer__box_messages_matched') }} as matched
    where matched.asked is null
    {% if run.names_messages -%}
    union all
    select
        concat('u', {{ founder_message_uid('matched') }}) as message,
        matched.at
    from {{ ref('int_resequencer__box_messages_matched') }} as matched
    {{ founders_join('matched') }}
    where matched.asked is null
    {%- endif %}

),

on_arrival as (

    -- One row per outcome whose message arrives at the same moment.
    select distinct
        reported.intake,
        reported.place
    from reported
    inner join arriving
        on
            coalesce(concat('u', reported.record.message_uid), concat('i', reported.record.message_id)) = arriving.message
            and reported.at.us = arriving.at.us and reported.at.is_late = arriving.at.is_late and reported.at.run = arriving.at.run
    where reported.kind = 'delivery' and reported.fault is null

),

final as (

    select
        reported.* except (at),
        case when on_arrival.intake is null then reported.at else {{ row_with('reported.at', 'box_place', {'rank': 4}) }} end as at
    from reported
    left join on_arrival on reported.intake = on_arrival.intake and reported.place = on_arrival.place

)
{% else %}
final as (

    -- Nothing has been reported yet.
    select * from reported

)
{% endif %}

select * from final
