{% macro message_deadline(since_us, bake_us) -%}
    {{- return(adapter.dispatch('message_deadline', 'resequencer')(since_us, bake_us)) -}}
{%- endmacro %}

{% macro default__message_deadline(since_us, bake_us) -%}
    {#- Until when a message waits for lower numbers, in microseconds since 1970. With null it waits for ever. -#}
    {{ since_us }} + {{ bake_us }}
{%- endmacro %}
