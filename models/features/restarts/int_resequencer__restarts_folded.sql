{{ config(materialized='ephemeral', enabled=feature_enabled('restarts')) }}

{#-
    Which epoch each message is of, where that depends on the messages before it: senders that begin again (restart), numbers that are
    compared with the highest of their epoch (max_gap), counters that wrap and begin again, repeats after an end (reopen_after). One after
    the other, by a fold; after it each epoch is ordered like a sequence of its own. For each event, first the candidate, if it waits no
    longer (resolve), and then the event itself (turn) is the subject of these phases:
      bake, follow, expire     what had baked by then is ready, and what follows that; the epoch has ended, by its last number or by silence
      number, measure          where a counter has got to; what the message is in its epoch, and whether it opens another
      open                     it does, or it becomes a candidate
      number, measure, accept  it is held in the epoch it belongs to; what an operator drops is not any more
      follow, complete         as above; its silence is over
    held: the messages that are not ready (with hold: all), at first those that the newest epoch carried over.
-#}
{%- set fields, event_fields, nothing = row_fields().comparison, row_fields().event, 'cast(null as ' ~ row_type('event') ~ ')' %}
{%- set phases = ['bake', 'follow', 'expire', 'number', 'measure', 'open', 'number', 'measure', 'accept', 'follow', 'complete'] %}
{%- set compared_with = 'coalesce(state.reference, state.begins_at)' %}
{%- set reach = 'state.subject.number + state.subject.width' %}
{%- set active_us = "if(event.action in ('fill', 'clock'), state.last_us, greatest(state.last_us, event.arrival_moment.us))" %}
{%- set has_lasted = "phase = 'expire' and " ~ moment_of_timer('state.last_us + rules.expire_us') ~ ' < state.subject.stands_at' %}
{#- A message that completes its epoch ends it now, whenever the messages below it have baked. -#}
{%- set baked_us = "case when phase = 'expire' then " ~ completes_us() ~ ' end' %}
{%- set may_expire = 'state.ended_us is null and state.has_begun' %}
{#- Each step of a fold copies all of its state: what is only added to it is gathered part by part. -#}
{%- set in_parts = 'transform(sequence(0, size(events) div 128), place -> slice(events, 128 * place + 1, 128))' %}
{%- set as_total = 'try_add(state.begins_at, state.subject.total - 1)' %}
-- computed once
with comparing as (

    select * from {{ ref('int_resequencer__restart_events') }}

),

final as (

    -- One row per such sequence: its newest epoch, the moments at which others open, what is to be said of single messages, its highest.
    select
        sequence_hash,
        sequence_id,
        newest_epoch,
        aggregate(
            {{ in_parts }},
            before,
            (before_part, part) -> aggregate(
                part,
                {{ row_with('before_part', fields, placed='cast(array() as ' ~ fields.placed ~ ')') }},
                (before_event, event) -> aggregate(
                    array{{ sql_texts(['resolve'] + phases + ['turn'] + phases + ['end']) }},
                    before_event,
                    (state, phase) -> case
                        when phase = 'resolve' and state.candidate is not null
                            and (coalesce(state.stops_us <= event.arrival_moment.us, false) or event.action in ('message', 'terminate', 'close', 'reset'))
                            then {{ row_with('state', fields, candidate=nothing, subject=candidate_as_subject(event_fields)) }}
                        when phase = 'turn' then {{ row_with('state', fields, subject=row_with('event', event_fields, judged_as="case when state.subject.judged_as = 'confirmed' and try_element_at(state.openings, -1).opened_by in ('restart', 'behind') then 'confirmed' else event.judged_as end")) }}
                        when phase = 'end' then {{ row_with('state', fields, subject=nothing, last_us=active_us,
                            arrived_us="case when event.action = 'message' or (event.action = 'reset' and state.has_begun) then greatest(state.arrived_us, event.arrival_moment.us) else state.arrived_us end",
                            stops_us='case when state.candidate is not null then least(
                                state.candidate.arrival_moment.us + rules.within_us, ' ~ completes_us() ~ ', case when ' ~ may_expire ~ ' then ' ~ expires_us(active_us) ~ ' end
                            ) end'
                        ) }}
                        when state.subject is null then state
                        when phase = 'bake' then {{ row_with('state', fields, threshold=with_value(
                            'up_to', 'array_max(filter(state.held, waiting -> ' ~ moment_of_timer('waiting.deadline_us') ~ ' < state.subject.stands_at).first)',
                            'greatest(state.threshold, array_max(filter(state.held, waiting -> waiting.first <= up_to).position))'
                        )) }}
                        when phase = 'follow' then {{ row_with('state', fields, threshold="aggregate(
                            array_sort(transform(state.held, waiting -> struct(waiting.follows_from, waiting.position))), state.threshold,
                            (threshold, one) -> if(one.follows_from is null or one.follows_from <= if(threshold is null, state.begins_at, try_add(threshold, 1)), greatest(threshold, one.position), threshold)
                        )") }}
                        when phase in ('expire', 'complete') then {{ row_with('state', fields, last_us='if(' ~ has_lasted ~ ', null, state.last_us)', ended_us='coalesce(state.ended_us, least(
                            case when state.threshold >= state.last_position then least(' ~ baked_us ~ ', state.subject.stands_at.us) end,
                            case when ' ~ has_lasted ~ ' and ' ~ may_expire ~ ' then ' ~ expires_us('state.last_us') ~ ' end
                        ))') }}
                        when phase = 'number' then {{ row_with('state', fields, subject=row_with('state.subject', event_fields,
                            number="case when state.subject.action = 'message' then " ~ extended_number('state.subject.position', compared_with) ~ ' else state.subject.position end')) }}
                        when phase = 'measure' then {{ row_with('state', fields, subject=row_with('state.subject', event_fields,
                            announced='coalesce(case when state.subject.is_last then ' ~ reach ~ ' end, ' ~ as_total ~ ')',
                            is_refused='coalesce(' ~ reach ~ ' < state.begins_at or ' ~ reach ~ ' > state.last_position or (state.subject.is_last and ' ~ as_total ~ ' <> ' ~ reach ~ ')
                                or if(state.subject.is_last, ' ~ reach ~ ', ' ~ as_total ~ ') <> state.last_position, false) or ' ~ is_beyond('state.subject.number', compared_with, 'rules.max_gap'),
                            is_too_far=is_beyond('state.subject.number', compared_with, 'rules.max_gap'),
                            opens=opened_by()
                        )) }}
                        when phase = 'open' and state.subject.action in ('terminate', 'close') then {{ row_with('state', fields,
                            ended_us='coalesce(state.ended_us, case when state.has_begun then state.subject.stands_at.us end)', failing='slice(state.failing, 1, 0)') }}
                        when phase = 'open' and state.subject.opens = 'candidate' then {{ row_with('state', fields, candidate='state.subject', subject=nothing) }}
                        when phase = 'open' and state.subject.opens is not null then {{ begun_epoch(fields, event_fields) }}
                        when phase = 'accept' and state.subject.action = 'drop' and state.ended_us is null then {{ without_the_dropped(fields) }}
                        when phase = 'accept' and state.subject.action in ('failing', 'settled') then {{ row_with('state', fields, failing="if(
                            event.action = 'failing' and (state.ended_us is null or state.threshold >= state.last_position),
                            array_union(state.failing, array(event.of_message)), array_remove(state.failing, event.of_message)
                        )") }}
                        when phase = 'accept' and state.subject.action in ('message', 'fill') then {{ accepted(fields) }}
                        else state
                    end
                ),
                after -> {{ row_with('after', fields, placed='concat(before_part.placed, after.placed)') }}
            ),
            after -> struct(
                after.openings,
                case
                    when after.candidate is null then after.placed
                    else array_append(after.placed, struct(
                        after.candidate.arrival_moment as arrival_moment, after.candidate.arrival_moment as moved_to, after.candidate.position as number,
                        'awaiting_confirmation' as rejected_as
                    ))
                end as placed,
                after.reference
            )
        ) as found
    from comparing

)

select * from final
