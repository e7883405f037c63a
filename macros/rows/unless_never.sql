{% macro unless_never(moment) -%}
    {#- The moment, or null in place of never(). -#}
    case when {{ moment }}.us < 9223372036854775807 then {{ moment }} end
{%- endmacro %}
