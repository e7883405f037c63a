{% macro buffer_limit_in_ledger(step) -%}
    {#- A message that overflows counts as bypassed on arrival. -#}
    {%- if step == 'entries' %}
        so_far and overflow is null as was_kept
    {%- endif %}
{%- endmacro %}
