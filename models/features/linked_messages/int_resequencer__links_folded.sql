{{ config(materialized='ephemeral', enabled=feature_enabled('linked_messages')) }}

{#-
    When messages that say themselves what they follow are ready (span_to, previous): one event after the other, by a fold. For each event
      enter   a message is held, or late, or a repeat; what the last number turns away is held no longer; the clock is reached
      reach   up to where things follow: from what is ready, or has just baked, each that needs no more than that reaches further
      take    what is held up to there is ready, lowest first. What is missing below one of them is given up, and what it covers is missing
              no longer. One that lies wholly below by then (span_to) is a repeat.
    threshold: the highest number that is ready; null: none yet, with start: auto. held: lowest first, equal ones in the order they came.
-#}
{%- set fields = row_fields().linked %}
{%- set was_skipped = "exists(state.ranges, one -> one.range_start <= event.message.position and one.range_end >= event.message.first)" -%}
{%- set is_held = 'exists(state.held, waiting -> waiting.first = event.message.first)' -%}
{%- set differs = 'waiting.body_hash <> event.message.body_hash' -%}
{%- set is_conflicting = 'exists(state.held, waiting -> waiting.first = event.message.first and ' ~ differs ~ ')' %}
{%- set seen_since %}array_min(transform(
    filter(taking.held, waiting -> struct(waiting.first, waiting.arrival_moment) >= struct(message.first, message.arrival_moment)), waiting -> waiting.arrival_moment.us
)){% endset -%}
{%- set given_up %}case
    when taking.threshold is null and message.first > -9223372036854775808 then array_append(taking.ranges, named_struct(
        'range_start', -9223372036854775808, 'range_end', message.first - 1, 'state', 'unasked',
        'detected_us', cast(null as bigint), 'blocking_us', cast(null as bigint)
    ))
    when message.needs > taking.threshold then array_append(taking.ranges, named_struct(
        'range_start', taking.threshold + 1, 'range_end', message.needs, 'state', 'skipped',
        'detected_us', {{ seen_since }}, 'blocking_us', greatest({{ seen_since }}, taking.threshold_us)
    ))
    else taking.ranges
end{% endset -%}
{%- set newly_covered = 'message.position - greatest(try_subtract(message.first, 1), taking.threshold)' -%}
{%- set covered_after_all = count_of_covered('taking.ranges', 'message.first', 'message.position') -%}
{%- set is_by_clock = 'taking.by_clock is null' %}
with linking as (

    select * from {{ ref('int_resequencer__link_events') }}

),

final as (

    -- One row per sequence and epoch: what is to be said of single messages, and what has been given up by the clock.
    select
        sequence_hash,
        sequence_id,
        epoch,
        aggregate(
            happening,
            before,
            (before_event, event) -> aggregate(
                array('enter', 'reach', 'take'),
                before_event,
                (state, phase) -> case
                    when phase = 'enter' and event.what = 'clock' then {{ row_with('state', fields, by_clock='state.ranges') }}
                    when phase = 'enter' and event.what = 'last' then {{ row_with('state', fields,
                        held='filter(state.held, waiting -> waiting.position <= last_position)'
                    ) }}
                    when phase = 'enter' and event.what = 'message' and event.message.position <= state.threshold then {{ row_with('state', fields,
                        ranges=less_the_covered('state.ranges', 'event.message.first', 'event.message.position'),
                        findings=with_finding('state.findings', 'event.message',
                            reason='case when ' ~ was_skipped ~ " then 'late' else 'duplicate' end",
                            settles=count_of_covered('state.ranges', 'event.message.first', 'event.message.position'))
                    ) }}
                    when phase = 'enter' and event.what = 'message' and linked_by = 'previous' and {{ is_held }} then {{ row_with('state', fields,
                        findings=with_finding('state.findings', 'event.message', reason='case when ' ~ is_conflicting ~ " then 'conflicting_duplicate' else 'duplicate' end")
                    ) }}
                    when phase = 'enter' and event.what = 'message' then {{ row_with('state', fields,
                        held='array_sort(array_append(state.held, event.message))'
                    ) }}
                    when phase = 'reach' then {{ row_with('state', fields, follows_to="aggregate(
                        array_sort(transform(state.held, waiting -> struct(waiting.needs, waiting.position))),
                        case
                            when event.what = 'bake' and exists(state.held, waiting -> waiting.arrival_moment = event.message.arrival_moment)
                                then greatest(state.threshold, array_max(transform(
                                    filter(state.held, waiting -> waiting.first <= event.message.first), waiting -> waiting.position
                                )))
                            else state.threshold
                        end,
                        (reached, one) -> case when one.needs is null or one.needs <= reached then greatest(reached, one.position) else reached end
                    )") }}
                    when phase = 'take' then aggregate(
                        filter(state.held, waiting -> waiting.position <= state.follows_to),
                        state,
                        (taking, message) -> case
                            when message.position <= taking.threshold then {{ row_with('taking', fields,
                                findings=with_finding('taking.findings', 'message', reason='case when ' ~ is_by_clock ~ " then 'duplicate' end", was_held='true')
                            ) }}
                            else {{ row_with('taking', fields,
                                threshold='message.position',
                                threshold_us='event.at.us',
                                ranges=less_the_covered(given_up, 'message.first', 'message.position'),
                                findings=with_finding('taking.findings', 'message', ready_moment='event.at',
                                    settles='case when ' ~ is_by_clock ~ ' then ' ~ newly_covered ~ ' + ' ~ covered_after_all ~ ' else 0 end')
                            ) }}
                        end,
                        taking -> {{ row_with('taking', fields, held='filter(taking.held, waiting -> coalesce(waiting.position > taking.follows_to, true))') }}
                    )
                    else state
                end
            ),
            after -> struct(after.findings, after.by_clock)
        ) as found
    from linking

)

select * from final
