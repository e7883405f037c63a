{% macro send_moment(holds, floor, release_position, ends_before) -%}
    {#-
        When a message is sent. With acknowledged delivery, that is once all earlier messages are settled. Otherwise it is when the message
        is ready, or at the end of the stop that this moment falls into. Stops are visited in order of their start, so one pass finds the
        first moment outside all of them.
          holds        the periods that block its sequence (an array of row hold)
          floor        the earliest moment at which it can be sent
          ends_before  how many actions that end the sequence preceded its arrival
    -#}
    case
        when is_acknowledged then greatest(
            {{ floor }},
            array_max(
                transform(
                    filter({{ holds }}, hold -> hold.release_position < {{ release_position }} and hold.ends_before = {{ ends_before }}),
                    hold -> hold.holds_until
                )
            )
        )
        else aggregate(
            array_sort(transform(
                filter(
                    {{ holds }},
                    hold -> hold.release_position < {{ release_position }}
                    and hold.ends_before = {{ ends_before }} and hold.holds_from is not null
                ),
                hold -> struct(hold.holds_from, hold.holds_until)
            )),
            {{ floor }},
            (moment, hold) -> case when hold.holds_from <= moment and moment < hold.holds_until then hold.holds_until else moment end
        )
    end
{%- endmacro %}

{% macro moment_after_reports(moment) -%}
    {#-
        The moment at which a message that waits for `moment` is sent. All reports with the same time apply before the next message is sent.
        So it is sent after all deliveries and actions of that time, and before the arrivals of that time. Other moments are unchanged.
    -#}
    case
        when {{ moment }}.ingest between -4611686018427387904 and -1152921504606846977
            then named_struct('us', {{ moment }}.us, 'ingest', -1152921504606846976, 'arrived_us', 0L, 'intake', 0L, 'place', 0L)
        else {{ moment }}
    end
{%- endmacro %}

{% macro carried_moment(attempt) -%}
    {#- A moment before this run that identifies a message sent in an earlier run by its place in the intake. -#}
    named_struct(
        'us', -9223372036854775808, 'ingest', -9223372036854775808, 'arrived_us', -9223372036854775808,
        'intake', {{ attempt }}.intake, 'place', {{ attempt }}.place
    )
{%- endmacro %}

{% macro first_epoch_end(epoch) -%}
    {#-
        The first event that ends an epoch before its last number is settled, as struct(moment, release_position, ended_by), or null.
        Reads the columns opened_at, next_opened_at, completed_at, ends_at, endings, silences, holds, failure and by_the_clock.
    -#}
    array_min(concat(
        -- A partial release happens at the end of the epoch, before all other events of that moment.
        case
            when ends_at <= by_the_clock and coalesce(ends_at <= next_opened_at, true) and coalesce(ends_at <= completed_at, true)
                then array(struct(ends_at as moment, 9223372036854775807 as release_position, 'expiration' as ended_by))
            else array()
        end,
        transform(
            filter(
                endings,
                report -> report.moment > opened_at
                and coalesce(report.moment <= next_opened_at, true) and coalesce(report.moment < completed_at, true)
            ),
            report -> struct(
                report.moment, cast(null as bigint) as release_position,
                case when report.what = 'terminate' then 'exception' else 'completion' end as ended_by
            )
        ),
        transform(
            filter(
                transform(filter(coalesce(silences, array()), us -> us is distinct from ends_at.us), us -> {{ moment_of_timer('us') }}),
                moment -> moment > opened_at and coalesce(moment <= next_opened_at, true) and coalesce(moment < completed_at, true)
            ),
            moment -> struct(moment, cast(null as bigint) as release_position, 'expiration' as ended_by)
        ),
        transform(
            filter(
                array_append(
                    transform(
                        filter(holds, hold -> hold.epoch = {{ epoch }}), hold -> struct(hold.final_at as moment, hold.release_position)
                    ),
                    failure
                ),
                last_failure -> last_failure.moment <= by_the_clock and coalesce(last_failure.moment <= completed_at, true)
            ),
            last_failure -> struct(last_failure.moment, last_failure.release_position, 'exception' as ended_by)
        )
    ))
{%- endmacro %}

{% macro unsupported_action_detail() -%}
    {#-
        The details of actions that an order group never supports, as branches of a `case` over order_group and report.what. This covers
        actions that end or restart a sequence (int_resequencer__close_and_reset_actions), give up missing numbers
        (int_resequencer__skip_actions), or drop messages (int_resequencer__drop_actions).
    -#}
    {%- set branches = [] -%}
    {%- for name, group in order_groups().items() -%}
        {%- if group.session_us is not none -%}
            {%- do branches.append(
                (
                    name,
                    ['terminate', 'close', 'reset', 'skip', 'gap_fill', 'drop', 'resume', 'resend'],
                    'with session_timeout there is no sequence to act on'
                )
            ) -%}
        {%- elif group.linked_by is not none -%}
            {%- do branches.append(
                (name, ['terminate', 'close', 'reset'], 'with ' ~ group.linked_by ~ ' an action cannot end or start a sequence')
            ) -%}
            {%- do branches.append(
                (name, ['skip', 'gap_fill'], 'with ' ~ group.linked_by ~ ' an action cannot skip missing numbers')
            ) -%}
        {%- elif group.wrap_at is not none and not group.follows -%}
            {%- set field = 'duplicates: replace' if group.replaces else 'partial_after' if group.partial_us is not none
                else 'start_after' -%}
            {%- do branches.append((name, ['reset'], 'with wrap_at and ' ~ field ~ ' an action cannot start a sequence')) -%}
        {%- endif -%}
        {%- set compared_by = group.linked_by or (
            'max_gap and on_gap: stand_in' if group.max_gap is not none and group.max_stand_ins is not none
        ) -%}
        {%- if compared_by and group.session_us is none -%}
            {%- do branches.append((name, ['drop'], 'with ' ~ compared_by ~ ' an action cannot drop held messages')) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- for name, actions, why in branches -%}
        when order_group = {{ sql_text(name) }} and report.what in {{ sql_texts(actions) }} then {{ sql_text(why) }}
        {{- ' ' -}}
    {%- endfor -%}
{%- endmacro %}
