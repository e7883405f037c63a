{% macro generated_message_id(identity) -%}
    {{- return(adapter.dispatch('generated_message_id', 'resequencer')(identity)) -}}
{%- endmacro %}

{% macro default__generated_message_id(identity) -%}
    {#- The id of a message that has none. `identity` is a list of SQL expressions that together identify its record. -#}
    md5(concat_ws(':', {{ identity }}))
{%- endmacro %}
