{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('restarts')) }}

{#-
    Finds each message's epoch where it depends on earlier messages: sender restarts (restart), numbers that jump too far (max_gap),
    wrapping counters, and duplicates after an end (reopen_after). Later steps order each epoch like a sequence of its own.

    A fold reads the events in order. A candidate is a message that may be a restart and waits for confirmation. For each event, the
    phases run twice: for the candidate, if its wait is over (resolve), and for the event itself (turn). `state.subject` is that one.
      bake, follow, expire     move the threshold past deadlines and consecutive numbers; end a complete or inactive epoch
      number, measure          unwrap the counter; check the bounds, and whether the subject opens an epoch
      open                     open the epoch, or make the subject the candidate
      number, measure, accept  hold the subject in its epoch, or remove the messages that an operator drops
      follow, complete         move the threshold again; end a complete epoch
    `state.held` lists the messages that are not ready (with hold: all). It starts with those that the newest epoch carried forward.
-#}
{%- set fields, event_fields = row_fields().comparison, row_fields().event %}
{%- set phases %}'bake', 'follow', 'expire', 'number', 'measure', 'open', 'number', 'measure', 'accept', 'follow', 'complete'{% endset %}
{%- set no_event %}cast(null as {{ row_type('event') }}){% endset %}

{#- Timers. -#}
{%- set active_us %}if(event.action in ('fill', 'clock'), state.last_us, greatest(state.last_us, event.arrival_moment.us)){% endset %}
{%- set is_idle %}phase = 'expire' and {{ moment_of_timer('state.last_us + rules.expire_us') }} < state.subject.stands_at{% endset %}
{%- set may_expire %}state.ended_us is null and state.has_begun{% endset %}
{#- When deadlines alone make the last number ready: the earliest deadline in its island. Null if never, or if it is ready already. -#}
{%- set completes_us -%}
    case when state.ended_us is null and state.last_position is not null then aggregate(
        reverse(array_sort(state.held)),
        struct(state.last_position as needed, cast(null as bigint) as lowest),
        (way, one) -> if(
            one.position >= way.needed,
            struct(least(way.needed, one.follows_from - 1) as needed, least(way.lowest, one.first) as lowest),
            way
        ),
        way -> array_min(transform(filter(state.held, waiting -> waiting.first >= way.lowest), waiting -> waiting.deadline_us))
    ) end
{%- endset %}

{#- Phase resolve. The candidate moves to just before the timer or the event that ends its wait. In a moment, null sorts first. -#}
{%- set candidate_resolved -%}
    case
        when state.stops_us <= event.arrival_moment.us then named_struct(
            'us', state.stops_us, 'ingest', -9223372036854775808, 'arrived_us', -9223372036854775808, 'intake', -9223372036854775808,
            'place', cast(null as bigint)
        )
        else {{ row_with('event.arrival_moment', 'moment', 'event.arrival_moment.place - 1 as place') }}
    end as stands_at,
    case
        when coalesce(state.stops_us <= event.arrival_moment.us, false) or event.action <> 'message' then 'refuted'
        when rules.linked_by = 'previous' then if(event.previous = state.candidate.position, 'opens', 'refuted')
        when event.position = coalesce(
            rules.wrap_to + pmod(state.candidate.position + state.candidate.width + 1 - rules.wrap_to, rules.wrap_at - rules.wrap_to),
            try_add(state.candidate.position + state.candidate.width, 1)
        ) then 'opens'
        else 'refuted'
    end as judged_as,
    state.candidate.deadline_us + least(state.stops_us, event.arrival_moment.us) - state.candidate.arrival_moment.us as deadline_us
{%- endset %}

{#- Phase turn. The message that confirmed a restart cannot open another epoch. -#}
{%- set event_judged -%}
    case
        when state.subject.judged_as = 'confirmed' and try_element_at(state.openings, -1).opened_by in ('restart', 'behind')
            then 'confirmed'
        else event.judged_as
    end as judged_as
{%- endset %}

{#- Phase number. -#}
{%- set compared_with %}coalesce(state.reference, state.begins_at){% endset %}
{%- set subject_numbered -%}
    case
        when state.subject.action = 'message' then {{ unwrapped_number('state.subject.position', compared_with) }}
        else state.subject.position
    end as number
{%- endset %}

{#- Phase measure. A message opens no epoch if it is above the last number that it announces, or if it announces two.
    Neither does the copy of a declaration. -#}
{%- set span_end %}state.subject.number + state.subject.width{% endset %}
{%- set last_by_total %}try_add(state.begins_at, state.subject.total - 1){% endset %}
{%- set is_too_far = is_too_far_ahead('state.subject.number', compared_with, 'rules.max_gap') %}
{%- set wrap_size %}(rules.wrap_at - rules.wrap_to){% endset %}
{%- set restart_kind %}case when state.threshold >= state.last_position then 'behind' else 'restart' end{% endset %}
{%- set may_restart -%}
    state.subject.judged_as is null and rules.restarts and not coalesce(array_contains(state.declarations, state.subject.of_message), false)
    and (rules.start_position is null or coalesce(if(
        state.subject.is_last,
        try_add(state.subject.position, state.subject.total - 1) = state.subject.position + state.subject.width,
        try_add(state.subject.position, state.subject.total - 1) >= state.subject.position + state.subject.width
    ), true))
{%- endset %}
{%- set subject_measured -%}
    coalesce(case when state.subject.is_last then {{ span_end }} end, {{ last_by_total }}) as announced,
    coalesce(
        {{ span_end }} < state.begins_at
        or {{ span_end }} > state.last_position
        or (state.subject.is_last and {{ last_by_total }} <> {{ span_end }})
        or if(state.subject.is_last, {{ span_end }}, {{ last_by_total }}) <> state.last_position,
        false
    ) or {{ is_too_far }} as is_refused,
    {{ is_too_far }} as is_too_far,
    -- How the subject opens an epoch: reset, restart, behind (a restart after a complete epoch), reopen, candidate, or null.
    case
        when state.subject.action = 'reset' then case when state.has_begun then 'reset' end
        when state.subject.action <> 'message' or state.subject.judged_as = 'confirmed' then null
        -- The candidate of an earlier run stays one, whatever was dropped or filled since.
        when state.subject.judged_as = 'candidate' then 'candidate'
        when state.subject.judged_as = 'opens' then {{ restart_kind }}
        -- A declaration, inactivity, or a held number with another body is a restart at once.
        when
            {{ may_restart }}
            and (
                coalesce(state.subject.stands_at.us >= state.arrived_us + rules.silence_us, false)
                or (state.has_begun and state.subject.of_message is not null)
                or (rules.begins_by_repeat and exists(
                    state.held,
                    waiting -> waiting.position = state.subject.number and waiting.body_hash <> state.subject.body_hash
                    and case when rules.holds_whole then state.ended_us is null else coalesce(waiting.position > state.threshold, true) end
                ))
            )
            then {{ restart_kind }}
        -- A jump needs confirmation.
        when
            {{ may_restart }}
            and case
                when rules.wrap_at is null
                    then
                        {{ is_too_far_ahead('state.subject.number', compared_with, 'rules.forward') }}
                        or {{ is_too_far_ahead(compared_with, 'state.subject.number', 'rules.backward') }}
                else coalesce(
                    pmod(state.subject.position - {{ compared_with }}, {{ wrap_size }}) > rules.forward
                    and {{ wrap_size }} - pmod(state.subject.position - {{ compared_with }}, {{ wrap_size }}) > rules.backward,
                    false
                )
            end
            then 'candidate'
        when not rules.reopens or state.ended_us is null then null
        -- Within reopen_after, a number that the ended epoch has received is a duplicate.
        when
            state.subject.stands_at.us < state.ended_us + rules.reopen_after_us
            and (state.last_position is null or state.subject.number <= greatest(state.last_position, state.threshold))
            and (
                array_contains(state.came, state.subject.number)
                or exists(state.held, waiting -> waiting.body_hash is not null and waiting.position = state.subject.number)
                or (
                    state.subject.number <= state.came_up_to and coalesce(state.subject.number >= state.begins_at, true)
                    and not exists(state.missing, gap -> state.subject.number between gap.range_start and gap.range_end)
                )
            )
            then null
        else transform(array({{ unwrapped_number('state.subject.position', 'rules.start_position') }}), number -> case
            when
                number + state.subject.width < rules.start_position
                or number + state.subject.width > try_add(rules.start_position, state.subject.total - 1)
                or (state.subject.is_last and number + state.subject.width <> try_add(rules.start_position, state.subject.total - 1))
                or {{ is_too_far_ahead('number', 'rules.start_position', 'rules.max_gap') }}
                then null
            else 'reopen'
        end)[0]
    end as opens
{%- endset %}

{#- Phase accept. An epoch that has ended accepts nothing. -#}
{%- set last_known -%}
    coalesce(state.last_position, case when state.ended_us is null and not state.subject.is_refused then state.subject.announced end)
{%- endset %}
{%- set is_accepted -%}
    state.ended_us is null and not state.subject.is_refused
    and coalesce({{ span_end }} <= coalesce(state.last_position, state.subject.announced), true)
{%- endset %}
{%- set highest_accepted -%}
    greatest(state.reference, case when {{ is_accepted }} and coalesce(state.subject.judged_as, '') <> 'refuted' then {{ span_end }} end)
{%- endset %}
{%- set is_dropped -%}
    waiting.position between state.subject.position and state.subject.to_position
    and waiting.body_hash is not null and coalesce(waiting.position > state.threshold, true)
{%- endset %}
{%- set not_dropped %}filter(state.held, waiting -> not ({{ is_dropped }})){% endset %}

{#- Phase end. A message's of_message identifies the restart that it declares. The newest 100 are remembered. -#}
{%- set declarations_noted -%}
    case
        when event.action = 'message' and event.of_message is not null and not array_contains(state.declarations, event.of_message)
            then slice(array_prepend(state.declarations, event.of_message), 1, 100)
        else state.declarations
    end
{%- endset %}
with sequences as (

    -- needs_held: held messages can affect the epochs. Otherwise the fold need not track them, or the threshold.
    select
        *,
        rules.begins_by_repeat is true or coalesce(rules.expire_us, rules.reopen_after_us, before.last_position) is not null
        or exists(events, event -> event.is_last is true or event.total is not null or event.action = 'drop') as needs_held
    from {{ ref('int_resequencer__restart_events') }}

),

comparing as (

    select
        * except (before),
        {{ row_with('before', fields, 'filter(before.held, waiting -> needs_held) as held') }} as before,
        filter(
            array('turn', {{ phases }}, 'end'),
            phase -> needs_held or phase not in ('bake', 'follow', 'expire', 'complete')
        ) as phases
    from sequences

),

folded as (

    -- sqlfluff misjudges the indentation around call blocks.
    -- noqa: disable=LT02
    select
        sequence_hash,
        sequence_id,
        newest_epoch,
        {% call fold_in_parts('events', 'before', fields, {'placed': 'true'}) %}
            (before_event, event) -> aggregate(
                if(before_event.candidate is null, phases, concat(array('resolve'), slice(phases, 2, size(phases) - 2), phases)),
                before_event,
                (state, phase) -> case
                    when
                        phase = 'resolve' and state.candidate is not null
                        and (
                            coalesce(state.stops_us <= event.arrival_moment.us, false)
                            or event.action in ('message', 'terminate', 'close', 'reset')
                        )
                        then {% call row_with('state', fields) %}
                            {{ no_event }} as candidate,
                            {{ row_with('state.candidate', event_fields, candidate_resolved) }} as subject
                        {% endcall %}
                    when phase = 'turn' then {% call row_with('state', fields) %}
                        {{ row_with('event', event_fields, event_judged) }} as subject
                    {% endcall %}
                    when phase = 'end' then {% call row_with('state', fields) %}
                        {{ no_event }} as subject,
                        {{ active_us }} as last_us,
                        {{ declarations_noted }} as declarations,
                        case
                            when event.action = 'message' or (event.action = 'reset' and state.has_begun)
                                then greatest(state.arrived_us, event.arrival_moment.us)
                            else state.arrived_us
                        end as arrived_us,
                        case when state.candidate is not null then least(
                            state.candidate.arrival_moment.us + rules.within_us,
                            {{ completes_us }},
                            case when {{ may_expire }} then {{ epoch_expiry_us(active_us) }} end
                        ) end as stops_us
                    {% endcall %}
                    when state.subject is null then state
                    when phase = 'bake' then {% call row_with('state', fields) %}
                        transform(
                            array(array_max(
                                filter(
                                    state.held, waiting -> {{ moment_of_timer('waiting.deadline_us') }} < state.subject.stands_at
                                ).first
                            )),
                            up_to -> greatest(
                                state.threshold, array_max(filter(state.held, waiting -> waiting.first <= up_to).position)
                            )
                        )[0] as threshold
                    {% endcall %}
                    when phase = 'follow' then {% call row_with('state', fields) %}
                        aggregate(
                            array_sort(transform(state.held, waiting -> struct(waiting.follows_from, waiting.position))),
                            state.threshold,
                            (threshold, one) -> if(
                                one.follows_from is null
                                or one.follows_from <= if(threshold is null, state.begins_at, try_add(threshold, 1)),
                                greatest(threshold, one.position),
                                threshold
                            )
                        ) as threshold
                    {% endcall %}
                    when phase in ('expire', 'complete') then {% call row_with('state', fields) %}
                        if({{ is_idle }}, null, state.last_us) as last_us,
                        coalesce(state.ended_us, least(
                            -- A message that completes its epoch ends it now, whatever the deadlines of lower numbers.
                            case
                                when state.threshold >= state.last_position
                                    then least(case when phase = 'expire' then {{ completes_us }} end, state.subject.stands_at.us)
                            end,
                            case when {{ is_idle }} and {{ may_expire }} then {{ epoch_expiry_us('state.last_us') }} end
                        )) as ended_us
                    {% endcall %}
                    when phase = 'number' then {% call row_with('state', fields) %}
                        {{ row_with('state.subject', event_fields, subject_numbered) }} as subject
                    {% endcall %}
                    when phase = 'measure' then {% call row_with('state', fields) %}
                        {{ row_with('state.subject', event_fields, subject_measured) }} as subject
                    {% endcall %}
                    when phase = 'open' and state.subject.action in ('terminate', 'close') then {% call row_with('state', fields) %}
                        coalesce(state.ended_us, case when state.has_begun then state.subject.stands_at.us end) as ended_us,
                        slice(state.failing, 1, 0) as failing
                    {% endcall %}
                    when phase = 'open' and state.subject.opens = 'candidate' then {% call row_with('state', fields) %}
                        state.subject as candidate,
                        {{ no_event }} as subject
                    {% endcall %}
                    when phase = 'open' and state.subject.opens is not null then {% call row_with('state', fields) %}
                        array_append(state.openings, struct(
                            state.subject.stands_at as opened_at,
                            case
                                when state.subject.opens = 'reopen' then rules.start_position
                                else state.subject.position
                            end as begins_at,
                            state.subject.opens as opened_by
                        )) as openings,
                        -- With start: auto, a restart skips all numbers below its own.
                        case
                            when rules.start_position is null and state.subject.opens in ('restart', 'behind')
                                then try_subtract(state.subject.position, 1)
                        end as threshold,
                        case
                            when state.subject.opens = 'reopen' then rules.start_position
                            when rules.start_position is not null or state.subject.opens = 'reset' then state.subject.position
                        end as begins_at,
                        cast(null as bigint) as last_position,
                        slice(state.held, 1, 0) as held,
                        cast(null as bigint) as reference,
                        cast(null as bigint) as ended_us,
                        state.subject.stands_at.us as last_us,
                        slice(state.came, 1, 0) as came,
                        cast(null as bigint) as came_up_to,
                        slice(state.missing, 1, 0) as missing,
                        if(state.subject.opens = 'reset', slice(state.failing, 1, 0), state.failing) as failing,
                        {{ row_with('state.subject', event_fields, "'confirmed' as judged_as") }} as subject
                    {% endcall %}
                    when phase = 'accept' and state.subject.action = 'drop' and state.ended_us is null
                        then {% call row_with('state', fields) %}
                            {{ not_dropped }} as held,
                            filter(
                                state.came, number -> not exists(state.held, waiting -> waiting.position = number and {{ is_dropped }})
                            ) as came,
                            -- If the highest number is dropped, the next lower one that is held or ready becomes the reference.
                            -- A counter that only wraps keeps its newest number.
                            case
                                when
                                    (rules.backward is not null or rules.wrap_at is null)
                                    and exists(state.held, waiting -> waiting.position = state.reference and {{ is_dropped }})
                                    then greatest(
                                        state.threshold,
                                        array_max(filter({{ not_dropped }}.position, position -> position <= state.reference))
                                    )
                                else state.reference
                            end as reference
                        {% endcall %}
                    when phase = 'accept' and state.subject.action in ('failing', 'settled') then {% call row_with('state', fields) %}
                        if(
                            event.action = 'failing' and (state.ended_us is null or state.threshold >= state.last_position),
                            array_union(state.failing, array(event.of_message)),
                            array_remove(state.failing, event.of_message)
                        ) as failing
                    {% endcall %}
                    when phase = 'accept' and state.subject.action in ('message', 'fill') then {% call row_with('state', fields) %}
                        state.has_begun or state.subject.action = 'message' as has_begun,
                        {{ last_known }} as last_position,
                        -- Later numbers are compared with this one.
                        case
                            when rules.backward is not null or rules.wrap_at is null then {{ capped(highest_accepted, last_known) }}
                            else state.subject.number
                        end as reference,
                        filter(
                            case
                                when
                                    needs_held and {{ is_accepted }} and coalesce({{ span_end }} > state.threshold, true)
                                    and not exists(
                                        state.held,
                                        waiting -> waiting.first = state.subject.number and waiting.position = {{ span_end }}
                                        and waiting.body_hash is not null
                                    )
                                    then array_append(
                                        state.held,
                                        {{ held_entry('state.subject.', 'state.subject.number', 'state.subject.stands_at.us') }}
                                    )
                                else state.held
                            end,
                            waiting -> (rules.holds_whole or coalesce(waiting.position > state.threshold, true))
                            and coalesce(waiting.position <= {{ last_known }}, true)
                        ) as held,
                        case
                            when rules.reopen_after_us is not null and state.subject.action = 'message' and {{ is_accepted }}
                                then array_append(state.came, state.subject.number)
                            else state.came
                        end as came,
                        case
                            when
                                state.subject.action = 'message'
                                and (rules.wrap_at is not null or state.subject.is_too_far or state.subject.judged_as is not null)
                                then array_append(state.placed, struct(
                                    state.subject.arrival_moment as arrival_moment,
                                    state.subject.stands_at as moved_to,
                                    state.subject.number as number,
                                    case when state.subject.is_too_far then 'too_far_ahead' end as rejected_as
                                ))
                            else state.placed
                        end as placed
                    {% endcall %}
                    else state
                end
            )
        {% endcall %} as after
    from comparing
    -- noqa: enable=LT02

),

final as (

    -- One row per sequence: its newest epoch, the openings of later epochs, findings about single messages, and its highest number.
    select
        sequence_hash,
        sequence_id,
        newest_epoch,
        struct(
            after.openings,
            case
                when after.candidate is null then after.placed
                else array_append(after.placed, struct(
                    after.candidate.arrival_moment as arrival_moment, after.candidate.arrival_moment as moved_to,
                    after.candidate.position as number,
                    'awaiting_confirmation' as rejected_as
                ))
            end as placed,
            after.reference,
            after.declarations
        ) as found
    from folded

)

select * from final
