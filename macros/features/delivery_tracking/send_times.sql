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
