{% macro counters_in_ledger(step) -%}
    {#- A count of arrivals, or a counter that wraps, continues from the newest number. -#}
    {%- if step == 'aggregates' %}
        max_by(case when counts and is_new then first_number end, case when counts and is_new then arrival_moment end)
            as newest_position
    {%- elif step == 'settings' %}
        order_groups.counts_arrivals or order_groups.wrap_at is not null as counts_on
    {%- elif step == 'state' %}
        case when counts_on then coalesce(newest_position, before.newest_number) end as newest_number
    {%- endif %}
{%- endmacro %}
