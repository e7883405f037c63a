{{ config(materialized='ephemeral', enabled=feature_enabled('linked_messages')) }}

{#-
    Finds when linked messages (span_to, previous) are ready. A fold reads the events in order. The phases for each event:
      enter   hold a message, or find it late or a duplicate; stop holding messages above the last number; note the gaps at the clock
      reach   follow the links upwards from the threshold, or from a message whose deadline has just passed
      take    make the held messages up to there ready, lowest first. Numbers missing below a message are skipped, and numbers that it
              covers are no longer missing. A span that is wholly at or below the threshold by then is a duplicate.
    `state.threshold` is the highest ready number; with start: auto it is null at first. `state.held` is sorted by number, then arrival.
-#}
{%- set fields = row_fields().linked %}

{#- Phase enter. -#}
{%- set late_or_duplicate -%}
    case
        when exists(state.ranges, one -> one.range_start <= event.message.position and one.range_end >= event.message.first) then 'late'
        else 'duplicate'
    end
{%- endset %}
{%- set duplicate_reason -%}
    case
        when exists(state.held, waiting -> waiting.first = event.message.first and waiting.body_hash <> event.message.body_hash)
            then 'conflicting_duplicate'
        else 'duplicate'
    end
{%- endset %}

{#- Phase take. `by_clock` is null until the fold reaches this run's clock. -#}
{%- set seen_since %}array_min(transform(
    filter(taking.held, waiting -> struct(waiting.first, waiting.arrival_moment) >= struct(message.first, message.arrival_moment)),
    waiting -> waiting.arrival_moment.us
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
{%- set ranges_left -%}
    case
        when message.needs <= taking.threshold and message.first > taking.threshold then taking.ranges
        else {{ less_the_covered(given_up, 'message.first', 'message.position') }}
    end
{%- endset %}
{%- set covered_reason %}case when taking.by_clock is null then 'duplicate' end{% endset %}
{%- set settled_count -%}
    case
        when taking.by_clock is null
            then
                message.position - greatest(try_subtract(message.first, 1), taking.threshold)
                + if(message.first > taking.threshold, 0, {{ count_of_covered('taking.ranges', 'message.first', 'message.position') }})
        else 0
    end
{%- endset %}
-- computed once
with linking as (

    select * from {{ ref('int_resequencer__link_events') }}

),

final as (

    -- One row per sequence and epoch: findings about single messages, and the ranges that were skipped by the clock.
    -- sqlfluff misjudges the indentation around call blocks.
    -- noqa: disable=LT02
    select
        sequence_hash,
        sequence_id,
        epoch,
        aggregate(
            -- Each step copies the whole state, and `findings` only grows. So it is collected in parts, and these in blocks.
            transform(sequence(0, size(happening) div 4096), nth -> slice(happening, 4096 * nth + 1, 4096)),
            before,
            (before_block, block) -> aggregate(
                transform(sequence(0, size(block) div 32), nth -> slice(block, 32 * nth + 1, 32)),
                {% call updated('before_block', fields) %} slice(before_block.findings, 1, 0) as findings {% endcall %},
                (before_part, part) -> aggregate(
                    part,
                    {% call updated('before_part', fields) %} slice(before_part.findings, 1, 0) as findings {% endcall %},
                    (before_event, event) -> aggregate(
                        array('enter', 'reach', 'take'),
                        before_event,
                        (state, phase) -> case
                            when phase = 'enter' and event.what = 'clock' then {% call updated('state', fields) %}
                                state.ranges as by_clock
                            {% endcall %}
                            when phase = 'enter' and event.what = 'last' then {% call updated('state', fields) %}
                                filter(state.held, waiting -> waiting.position <= last_position) as held
                            {% endcall %}
                            when phase = 'enter' and event.what = 'message' and event.message.position <= state.threshold
                                then {% call updated('state', fields) %}
                                    {{ less_the_covered('state.ranges', 'event.message.first', 'event.message.position') }} as ranges,
                                    {{ with_finding(
                                        'state.findings', 'event.message', reason=late_or_duplicate,
                                        settles=count_of_covered('state.ranges', 'event.message.first', 'event.message.position')
                                    ) }} as findings
                                {% endcall %}
                            when
                                phase = 'enter' and event.what = 'message' and linked_by = 'previous'
                                and exists(state.held, waiting -> waiting.first = event.message.first)
                                then {% call updated('state', fields) %}
                                    {{ with_finding('state.findings', 'event.message', reason=duplicate_reason) }} as findings
                                {% endcall %}
                            when phase = 'enter' and event.what = 'message' then {% call updated('state', fields) %}
                                array_sort(array_append(state.held, event.message)) as held
                            {% endcall %}
                            when phase = 'reach' then {% call updated('state', fields) %}
                                aggregate(
                                    array_sort(transform(state.held, waiting -> struct(waiting.needs, waiting.position))),
                                    case
                                        when
                                            event.what = 'bake'
                                            and exists(state.held, waiting -> waiting.arrival_moment = event.message.arrival_moment)
                                            then greatest(state.threshold, array_max(transform(
                                                filter(state.held, waiting -> waiting.first <= event.message.first),
                                                waiting -> waiting.position
                                            )))
                                        else state.threshold
                                    end,
                                    (reached, one) -> case
                                        when one.needs is null or one.needs <= reached then greatest(reached, one.position)
                                        else reached
                                    end
                                ) as follows_to
                            {% endcall %}
                            when phase = 'take' then aggregate(
                                filter(state.held, waiting -> waiting.position <= state.follows_to),
                                state,
                                (taking, message) -> case
                                    when message.position <= taking.threshold then {% call updated('taking', fields) %}
                                        {{ with_finding(
                                            'taking.findings', 'message', reason=covered_reason, was_held='true'
                                        ) }} as findings
                                    {% endcall %}
                                    else {% call updated('taking', fields) %}
                                        message.position as threshold,
                                        event.at.us as threshold_us,
                                        {{ ranges_left }} as ranges,
                                        {{ with_finding(
                                            'taking.findings', 'message', ready_moment='event.at', settles=settled_count
                                        ) }} as findings
                                    {% endcall %}
                                end,
                                taking -> {% call updated('taking', fields) %}
                                    filter(taking.held, waiting -> coalesce(waiting.position > taking.follows_to, true)) as held
                                {% endcall %}
                            )
                            else state
                        end
                    ),
                    after -> {% call updated('after', fields) %} concat(before_part.findings, after.findings) as findings {% endcall %}
                ),
                after -> {% call updated('after', fields) %} concat(before_block.findings, after.findings) as findings {% endcall %}
            ),
            after -> struct(after.findings, after.by_clock)
        ) as found
    from linking
    -- noqa: enable=LT02

)

select * from final
