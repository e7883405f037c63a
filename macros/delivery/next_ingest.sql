{% macro next_ingest(number, arrivals_to) -%}
    {#- SQL for the lowest `arrival_moment.ingest` of the messages that land after a batch, but count as arriving at its clock. -#}
    {%- if has_subscriptions() -%}
        {#- The MessageBox numbers late events from 2 upwards (macro entered_as). -#}
        2L
    {%- elif settings().arrivals_relation is none -%}
        coalesce(shiftright(cast({{ arrivals_to }} as bigint), 24) + 1, 0)
    {%- else -%}
        {{ number }} + 1L
    {%- endif -%}
{%- endmacro %}
