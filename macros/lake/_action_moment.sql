{% macro _action_moment(us, intake, place) -%}
    {#-
        The moment of an action or an expiry, from format 1, as SQL. There `intake` was moved by 2^62: down for an action that counts before
        the arrivals of its time, up for one that was reported later. An expiry had the lowest intake.
    -#}
    {%- set unmoved = '(' ~ intake ~ ' & 2305843009213693951)' -%}
    case
        when {{ intake }} = -9223372036854775808 then {{ moment_of_timer(us) }}
        when {{ intake }} is not null then named_struct(
            'us', {{ us }},
            'ingest', if({{ intake }} > 0, 4611686018427387905 + 2 * shiftright({{ unmoved }}, 24),
                -2305843009213693952 + shiftright({{ unmoved }}, 24)),
            'arrived_us', {{ us }}, 'intake', {{ unmoved }}, 'place', {{ place }}
        )
    end
{%- endmacro %}
