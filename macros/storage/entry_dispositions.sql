{% macro entry_dispositions() -%}
    {#- The carried ledger rows that take part in the ordering. The others belong to the tracking of deliveries. -#}
    {%- do return(ledger_dispositions().carried | reject('in', ['flight', 'course', 'input']) | list) -%}
{%- endmacro %}
