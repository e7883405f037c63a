{{ config(materialized='ephemeral', enabled=feature_enabled('delivery_tracking') or has_inputs()) }}

{#- The ledger's facts about deliveries and actions (row attempt). A row is an event, or state that the next run needs. -#}
{%- set of_message %}
    number as number,
    intake as intake,
    place as place,
    coalesce(entry.message.message_id, followed.message_id) as message_id,
    coalesce(entry.message.ruleset, followed.ruleset) as ruleset,
    epoch as epoch
{% endset %}
{#- The delivery state of a message at the end of the run (row course). -#}
{%- set course_to_carry %}
    named_struct(
        'release_position', release_position,
        'attempt', coalesce(course.attempt, 0),
        'sent', course.sent,
        'is_open', coalesce(course.is_open, false),
        'is_settled', coalesce(course.is_settled, false),
        'settled_at', course.settled_at,
        'is_failed', coalesce(course.is_failed, false),
        'failed_at', course.failed_at,
        'is_dead', coalesce(course.is_dead, false),
        'due', course.due,
        'final_at', course.final_at,
        'ended', ended_at,
        'waiting', case when course is null then reports when is_finished then array() else course.waiting end,
        'counted', coalesce(course.counted, array()),
        'heard', case when said.attempts is not null then struct(said.attempts, said.is_failing, said.is_over, said.is_again) end
    )
{% endset %}

with courses as (

    select * from {{ ref('int_resequencer__delivery_attempts_folded') }}

),

of_messages as (

    -- One row per fact about a message: an attempt, a dead letter, its delivery state, or an unmatched outcome.
    -- sqlfluff misjudges the indentation around call blocks.
    -- noqa: disable=LT02
    select
        sequence_hash,
        order_group,
        sequence_id,
        followed.raw_record,
        facts.delivery_fact
    from courses
        lateral view explode(concat(
            transform(coalesce(course.ended_attempts, array()), one -> {% call row_of('attempt') %}
                {{ of_message }},
                'attempt' as fact,
                one.attempt as attempt,
                one.sent.us as sent_us,
                one.outcome as outcome,
                one.at.us as at_us,
                one.report.input.detail as detail,
                one.report.input as input,
                one.report.intake as input_intake,
                one.report.place as input_place
            {% endcall %}),
            array_compact(array(
                case when course.dead is not null then {% call row_of('attempt') %}
                    {{ of_message }},
                    'dead_letter' as fact,
                    course.dead.attempt as attempt,
                    course.dead.sent.us as sent_us,
                    'failed' as outcome,
                    course.dead.at.us as at_us,
                    course.dead.report.input.detail as detail,
                    course.dead.report.input as input,
                    course.dead.report.intake as input_intake,
                    course.dead.report.place as input_place
                {% endcall %} end,
                case when is_followed then {% call row_of('attempt') %}
                    {{ of_message }},
                    case when course.is_open then 'flight' else 'course' end as fact,
                    course.attempt as attempt,
                    course.sent.us as sent_us,
                    {{ course_to_carry }} as course
                {% endcall %} end,
                followed.aside
            )),
            transform(unmatched_outcomes, report -> {% call row_of('attempt') %}
                'rejected' as fact,
                'no_attempt' as reason,
                report.at_us as at_us,
                concat('no sent copy of ', report.input.message_id, ' waits for an outcome') as detail,
                report.input as input,
                report.intake as input_intake,
                report.place as input_place
            {% endcall %})
        )) facts as delivery_fact

),

asked as (

    -- One row per sequence with actions. effects: when actions took effect on failed messages, the sequence or missing numbers.
    select
        sequence_hash,
        first(order_group, true) as order_group,
        first(sequence_id, true) as sequence_id,
        first(actions, true) as actions,
        min(opened_at) as began_at,
        concat(
            flatten(collect_list(course.acted)),
            collect_set(ended.moment),
            collect_set(opened_at),
            collect_set(
                case
                    when kind = 'message' and entry.rejected_as = 'dropped' and coalesce(entry.extras.removed_at < ended.moment, true)
                        then entry.extras.removed_at
                end
            ),
            collect_set(
                case
                    when kind = 'fill' and entry.is_accepted and coalesce(entry.arrival_moment < ended.moment, true)
                        then entry.arrival_moment
                end
            )
        ) as effects
    from courses
    where {{ 'size(actions) > 0' if may_have_actions() else 'false' }}
    group by sequence_hash

),

of_actions as (

    -- One row per action.
    select
        sequence_hash,
        order_group,
        sequence_id,
        cast(null as string) as raw_record,
        facts.delivery_fact
    from asked
        lateral view explode(transform(actions, report -> {% call row_of('attempt') %}
            case when array_contains(effects, report.moment) then 'applied' else 'rejected' end as fact,
            case
                when array_contains(effects, report.moment) then null
                when began_at < report.moment then 'not_applicable'
                else 'unknown_sequence'
            end as reason,
            case
                when array_contains(effects, report.moment) then null
                when began_at < report.moment then case
                    -- Actions that the settings of the order group rule out.
                    {{ unsupported_action_detail() }}
                    when report.what in ('terminate', 'close') then 'the sequence has ended'
                    when report.what = 'reset' then 'no sequence of this ruleset begins at such a number'
                    else concat('there is nothing to ', report.what)
                end
                else 'no message of the sequence has arrived'
            end as detail,
            report.at_us as at_us,
            report.input as input,
            report.intake as input_intake,
            report.place as input_place
        {% endcall %})) facts as delivery_fact

), -- noqa: enable=LT02

final as (

    select * from of_messages
    union all
    select * from of_actions

)

select * from final
