{% macro occupies_number() -%}
    {#- Whether an entry takes a number's place in the sequence: a message does, and so does a number that an operator has given up. -#}
    kind in ('message', 'fill')
{%- endmacro %}
