{% macro has_session() -%}
    {#- Whether the adapter reaches the session's settings without a statement: they would be half of a run's statements. -#}
    {%- do return(adapter.type() == 'sparksession' and not adapter.is_over_thrift()) -%}
{%- endmacro %}
