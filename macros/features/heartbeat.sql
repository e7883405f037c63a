{% macro heartbeat_in_ledger(step) -%}
    {#- The message at the threshold is released at the next tick. -#}
    {%- if step == 'close times' %}
        so_far + coalesce(pmod(-so_far, heartbeat_us), 0) as threshold_left_us
    {%- endif %}
{%- endmacro %}
