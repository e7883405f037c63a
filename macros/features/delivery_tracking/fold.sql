{% macro delivery_fold(start, reports, actions, number, ended, until) -%}
    {#-
        Follows the delivery of one message: a fold over its outcomes (`reports`) and operator `actions`, from `start` (row course) to the
        moment `until`. `ended` is when its epoch ends, or null. An outcome counts when it is reported, but not before the message is sent.
        `reports` and `actions` are arrays of row report. Actions name the message by `number`. Reads the columns on_failure, max_attempts
        and retry_us. The steps:
          send       send an attempt that is due; before each report, one can fall due per reported failure
          wait       a failure that was reported before its attempt ends that attempt as soon as it is sent
          failed, delivered, skip, resume, resend   apply the report
        The result is the state, and:
          ended_attempts   each with the report that ended it, or null if another attempt replaced it
          dead             the attempt and report that made the message a dead letter
          rejected         outcomes with no attempt left
          acted            the moments of the actions that had an effect
    -#}
    {%- set fields = [
        'attempt', 'sent', 'is_open', 'is_settled', 'settled_at', 'is_failed', 'failed_at', 'is_dead', 'due', 'final_at', 'waiting',
        'counted', 'ended_attempts', 'dead', 'rejected', 'acted',
    ] -%}
    {%- set moment, report = row_type('moment'), row_type('report') -%}
    {%- set attempts_type -%}
        array<struct<attempt: bigint, sent: {{ moment }}, outcome: string, at: {{ moment }}, report: {{ report }}>>
    {%- endset -%}
    {%- set no_moment %}cast(null as {{ moment }}){% endset -%}
    {%- set no_report %}cast(null as {{ report }}){% endset -%}
    {%- set empty_results -%}
        cast(null as struct<attempt: bigint, sent: {{ moment }}, at: {{ moment }}, report: {{ report }}>) as dead,
        cast(array() as array<{{ report }}>) as rejected,
        cast(array() as array<{{ moment }}>) as acted
    {%- endset -%}
    {%- set first_state -%}
        struct(
            {{ start }}.attempt, {{ start }}.sent, {{ start }}.is_open, {{ start }}.is_settled, {{ start }}.settled_at,
            {{ start }}.is_failed, {{ start }}.failed_at, {{ start }}.is_dead, {{ start }}.due, {{ start }}.final_at,
            {{ start }}.waiting, {{ start }}.counted,
            cast(array() as {{ attempts_type }}) as ended_attempts,
            {{ empty_results }}
        )
    {%- endset -%}
    {%- set delivered_at %}greatest({{ reports }}[0].moment, {{ start }}.sent){% endset -%}
    {%- set at %}case when step.what = 'wait' then state.sent else step.at end{% endset -%}
    {%- set has_ended %}coalesce({{ at }} > {{ ended }}, false){% endset -%}
    {%- set is_last %}(state.attempt >= max_attempts or {{ has_ended }}){% endset -%}
    {%- set gives_up %}(not state.is_settled and {{ is_last }} and on_failure in ('dead_letter', 'terminate', 'fail')){% endset -%}
    {%- set failure %}case when step.what = 'wait' then state.waiting[0] else step.report end{% endset -%}
    {%- set rest %}case when step.what = 'wait' then slice(state.waiting, 2, size(state.waiting)) else state.waiting end{% endset -%}
    {%- set is_named %}coalesce({{ number }} between step.report.from_number and step.report.to_number, false){% endset -%}
    {%- set backoff_us %}(retry_us * shiftleft(1L, cast(least(state.attempt, 40) - 1 as int))){% endset -%}
    {%- set repeats -%}
        case
            when max_attempts > 1 then 1 + size(filter(concat({{ start }}.waiting, {{ reports }}), report -> report.what = 'failed'))
            else 0
        end
    {%- endset -%}
    {#- A waiting outcome that is rejected is removed from `counted`. If it arrives again, it is rejected again. -#}
    {%- set waiting_prints %}transform(state.waiting, other -> other.fingerprint){% endset -%}
    {%- set counted_too -%}
        case when step.report.fingerprint is null then state.counted else array_append(state.counted, step.report.fingerprint) end
    {%- endset -%}
    {%- set waiting_rejected %}slice(state.waiting, 1, 0) as waiting, concat(state.rejected, state.waiting) as rejected{% endset -%}
    {%- set new_attempt %}state.attempt + 1 as attempt, true as is_open, {{ no_moment }} as due{% endset -%}
    case
        {#- Two common cases need no fold: nothing was reported, or only a successful delivery. #}
        when size({{ reports }}) = 0 and size({{ actions }}) = 0 and {{ start }}.due is null then {{ first_state }}
        when
            size({{ reports }}) = 1 and {{ reports }}[0].what = 'delivered' and size({{ actions }}) = 0
            and {{ start }}.is_open and not {{ start }}.is_failed and size({{ start }}.counted) = 0
            then struct(
                {{ start }}.attempt, {{ start }}.sent, false as is_open, true as is_settled,
                coalesce({{ start }}.settled_at, {{ delivered_at }}) as settled_at,
                {{ start }}.is_failed, {{ start }}.failed_at, {{ start }}.is_dead, {{ start }}.due, {{ start }}.final_at,
                {{ start }}.waiting, array({{ reports }}[0].fingerprint) as counted,
                cast(
                    array(struct({{ start }}.attempt, {{ start }}.sent, 'delivered', {{ delivered_at }}, {{ reports }}[0]))
                    as {{ attempts_type }}
                ) as ended_attempts,
                {{ empty_results }}
            )
        else aggregate(
            flatten(transform(
                array_append(
                    array_sort(concat(
                        transform(
                            filter(
                                {{ reports }},
                                (report, i) -> report.moment > {{ start }}.sent
                                or array_position(transform({{ reports }}, other -> other.fingerprint), report.fingerprint) = i + 1
                            ),
                            report -> struct(greatest(report.moment, {{ start }}.sent) as at, report)
                        ),
                        transform(
                            filter({{ actions }}, report -> report.moment > {{ start }}.sent), report -> struct(report.moment as at, report)
                        )
                    )),
                    struct({{ until }} as at, {{ no_report }} as report)
                ),
                event -> concat(
                    flatten(array_repeat(array(
                        struct('send' as what, event.at, {{ no_report }} as report),
                        struct('wait' as what, event.at, {{ no_report }} as report)
                    ), {{ repeats }})),
                    array(struct(event.report.what, event.at, event.report), struct('wait' as what, event.at, {{ no_report }} as report))
                )
            )),
            {{ first_state }},
            (state, step) -> case
                when
                    array_contains(state.counted, step.report.fingerprint)
                    and not (not state.is_open and {{ has_ended }} and array_contains({{ waiting_prints }}, step.report.fingerprint))
                    then state
                when step.what = 'send' and state.due <= step.at and coalesce(state.due <= {{ ended }}, true)
                    then {% call row_with('state', fields) %}
                        {{ new_attempt }},
                        state.due as sent
                    {% endcall %}
                when state.is_open and (step.what = 'failed' or (step.what = 'wait' and size(state.waiting) > 0))
                    then {% call row_with('state', fields) %}
                        array_append(state.ended_attempts, struct(
                            state.attempt as attempt, state.sent as sent, 'failed' as outcome, {{ at }} as at, {{ failure }} as report
                        )) as ended_attempts,
                        false as is_open,
                        array_except({{ counted_too }}, case
                            when {{ gives_up }} or state.is_settled then transform({{ rest }}, other -> other.fingerprint)
                            else slice(state.counted, 1, 0)
                        end) as counted,
                        case
                            when {{ gives_up }} or state.is_settled then slice(state.waiting, 1, 0)
                            when step.what = 'wait' then slice(state.waiting, 2, size(state.waiting))
                            else state.waiting
                        end as waiting,
                        case
                            when {{ gives_up }} or state.is_settled then concat(state.rejected, {{ rest }})
                            else state.rejected
                        end as rejected,
                        state.is_settled or {{ gives_up }} as is_settled,
                        coalesce(state.settled_at, case when {{ gives_up }} then {{ at }} end) as settled_at,
                        coalesce(state.final_at, case when {{ gives_up }} and on_failure = 'terminate' then {{ at }} end) as final_at,
                        not state.is_settled and not {{ gives_up }} as is_failed,
                        coalesce(state.failed_at, case when not state.is_settled then {{ at }} end) as failed_at,
                        -- The retry is due at once, or after the backoff and after all reports of that time.
                        case when not state.is_settled and not {{ is_last }} then case
                            when {{ backoff_us }} = 0 then ({{ at }})
                            else named_struct(
                                'us', ({{ at }}).us + {{ backoff_us }}, 'ingest', -1152921504606846976,
                                'arrived_us', 0L, 'intake', 0L, 'place', 0L
                            )
                        end end as due,
                        state.is_dead or (not state.is_settled and {{ is_last }} and on_failure in ('dead_letter', 'park')) as is_dead,
                        case
                            when not state.is_settled and not state.is_dead and {{ is_last }} and on_failure in ('dead_letter', 'park')
                                then struct(state.attempt as attempt, state.sent as sent, {{ at }} as at, {{ failure }} as report)
                            else state.dead
                        end as dead
                    {% endcall %}
                when step.what in ('failed', 'delivered') and not state.is_open and (state.is_settled or {{ has_ended }})
                    then {% call row_with('state', fields) %} array_append(state.rejected, step.report) as rejected {% endcall %}
                when step.what = 'failed' then {% call row_with('state', fields) %}
                    array_append(state.waiting, step.report) as waiting,
                    {{ counted_too }} as counted
                {% endcall %}
                when step.what = 'delivered' then {% call row_with('state', fields) %}
                    array_append(state.ended_attempts, struct(
                        case when state.is_open then state.attempt else state.attempt + 1 end as attempt,
                        case when state.is_open then state.sent else step.at end as sent,
                        'delivered' as outcome, step.at as at, step.report as report
                    )) as ended_attempts,
                    case when state.is_open then state.attempt else state.attempt + 1 end as attempt,
                    false as is_open,
                    true as is_settled,
                    coalesce(state.settled_at, step.at) as settled_at,
                    false as is_failed,
                    array_except({{ counted_too }}, {{ waiting_prints }}) as counted,
                    {{ no_moment }} as due,
                    {{ waiting_rejected }}
                {% endcall %}
                when step.what = 'skip' and state.is_failed and {{ is_named }} and not {{ has_ended }}
                    then {% call row_with('state', fields) %}
                        true as is_settled,
                        step.at as settled_at,
                        false as is_failed,
                        {{ no_moment }} as due,
                        {{ waiting_rejected }},
                        array_except(state.counted, {{ waiting_prints }}) as counted,
                        array_append(state.acted, step.at) as acted
                    {% endcall %}
                when
                    step.what = 'resume' and state.is_failed and not state.is_open
                    and (step.report.from_number is null or {{ is_named }}) and not {{ has_ended }}
                    then {% call row_with('state', fields) %}
                        {{ new_attempt }},
                        step.at as sent,
                        array_append(state.acted, step.at) as acted
                    {% endcall %}
                when step.what = 'resend' and (not state.is_failed or {{ has_ended }}) and {{ is_named }}
                    then {% call row_with('state', fields) %}
                        case
                            when state.is_open then array_append(state.ended_attempts, struct(
                                state.attempt as attempt, state.sent as sent, cast(null as string) as outcome,
                                {{ no_moment }} as at, {{ no_report }} as report
                            ))
                            else state.ended_attempts
                        end as ended_attempts,
                        {{ new_attempt }},
                        step.at as sent,
                        array_append(state.acted, step.at) as acted,
                        {{ waiting_rejected }}
                    {% endcall %}
                else state
            end
        )
    end
{%- endmacro %}

{% macro first_delivery_state(release_position, sent) -%}
    {#- The course of a message that is sent for the first time (row course). -#}
    cast(named_struct(
        'release_position', {{ release_position }}, 'attempt', 1, 'sent', {{ sent }},
        'is_open', true, 'is_settled', false, 'settled_at', null,
        'is_failed', false, 'failed_at', null, 'is_dead', false, 'due', null, 'final_at', null, 'ended', null,
        'waiting', array(), 'counted', array(), 'heard', null
    ) as {{ row_type('course') }})
{%- endmacro %}
