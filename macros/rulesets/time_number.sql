{% macro time_number(key_value) -%}
    {#- A stored time key (row key_value) as whole microseconds since 1970, as SQL. The stored key has nanoseconds after the point. -#}
    {%- do return('cast(floor(' ~ key_value ~ '.first.decimal) as bigint)') -%}
{%- endmacro %}
