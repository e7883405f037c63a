{% macro key_part_value(ruleset, text) -%}
    {#-
        One part of a key as a value that has its order (key_types); null where it is none of its type. A decimal that would have
        to be rounded is none: two keys must not become one.
    -#}
    {%- set type = key_types()[ruleset.key_type] -%}
    {%- if 'value' in type -%}
        {{- type.value | replace('{}', text) -}}
    {%- elif ruleset.key_type == 'decimal' -%}
        {{- as_exact_decimal(text) -}}
    {%- elif ruleset.key_type == 'numeral' -%}
        {{- as_numeral(text) -}}
    {%- elif ruleset.key_type == 'time' -%}
        {{- key_time(ruleset, text) -}}
    {%- else -%}
        {{- key_number(ruleset, text) -}}
    {%- endif -%}
{%- endmacro %}
