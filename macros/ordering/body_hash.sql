{% macro body_hash(body) -%}
    {{- return(adapter.dispatch('body_hash', 'resequencer')(body)) -}}
{%- endmacro %}

{% macro default__body_hash(body) -%}
    {#- Two messages of one number have the same contents if this bigint is equal. Otherwise the second is a conflicting_duplicate. -#}
    xxhash64({{ body }})
{%- endmacro %}
