{% macro position_of(number, step='step') -%}
    {#-
        The position of a number: its place among the numbers of its step, so that neighbours differ by 1. Rounded down; no intermediate
        result leaves bigint.
    -#}
    ({{ number }} div {{ step }} - case when {{ number }} % {{ step }} < 0 then 1 else 0 end)
{%- endmacro %}

{% macro number_at(position, step='step', start_number='start_number') -%}
    {#- The number at a position: the inverse of `position_of`, aligned to the start. An intermediate overflow cancels out. -#}
    ({{ position }} * {{ step }} + coalesce(pmod({{ start_number }}, {{ step }}), 0))
{%- endmacro %}

{% macro public_number(number, of='') -%}
    {#- A sequence number as the public models show it: mirrored back if the sequence counts down. `of` is a relation's name and a dot. -#}
    {{- 'case when ' ~ of ~ 'is_descending then ~' ~ number ~ ' else ' ~ number ~ ' end' -}}
{%- endmacro %}

{% macro next_number(threshold, start_number='start_number', step='step') -%}
    {#- The number expected after a threshold: threshold + step, or the start. Null beyond 64 bits, and with start: auto. -#}
    coalesce(try_add({{ threshold }}, {{ step }}), case when {{ threshold }} is null then {{ start_number }} end)
{%- endmacro %}

{% macro announced_last(of='') -%}
    {#- The last position that a message announces, by its flag or as a total. Null if it announces none. -#}
    coalesce(case when {{ of }}message.is_last then {{ of }}position end, {{ total_as_last(of) }})
{%- endmacro %}

{% macro total_as_last(of='') -%}
    {#- The last position according to a total, counted from the start. Null without a total, without a known start, or beyond 64 bits. -#}
    try_add({{ of }}start_position, {{ of }}message.sequence_total - 1)
{%- endmacro %}

{% macro is_contradictory(of='') -%}
    {#- Whether a message announces two last numbers: one by its flag, and another as a total. -#}
    coalesce({{ of }}message.is_last and {{ total_as_last(of) }} <> {{ of }}position, false)
{%- endmacro %}

{% macro last_covered(number, linked_number) -%}
    {#-
        SQL for the last number that a message covers (span_to). For a counter that wraps, it is the next occurrence of that value at or
        after the message's unwrapped first number. Reads the order group's wrap_at and wrap_to.
    -#}
    coalesce({{ number }} + pmod({{ linked_number }} - {{ number }}, order_groups.wrap_at - order_groups.wrap_to), {{ linked_number }})
{%- endmacro %}

{% macro suspension_of(state, order_group) -%}
    {#-
        The gap that suspends a sequence, in positions, from the state of an earlier run (row suspension). Null if there is none, or if the
        order group no longer uses stand-ins.
    -#}
    case when {{ state }}.suspended_at is not null and {{ order_group }}.max_stand_ins is not null then struct(
        {{ position_of(state ~ '.suspended_at', order_group ~ '.step') }} as from_position,
        {{ position_of(state ~ '.suspended_by', order_group ~ '.step') }} as below_position
    ) end
{%- endmacro %}

{% macro capped(number, most) -%}
    {#- A number, limited to a maximum. Null stays null, and a null maximum means no limit. -#}
    case when {{ number }} > {{ most }} then {{ most }} else {{ number }} end
{%- endmacro %}
