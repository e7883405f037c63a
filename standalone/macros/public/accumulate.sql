{% macro accumulate(relation, sequence=none, initial=none, step=none, store=none, prefix='') -%}
    {#- Each released row, with its sequence's state after it. accumulation/ has one file for each stage. -#}
    {%- set call = resequencer.checked_accumulation(relation, sequence, initial, step, store, prefix) -%}
    {{- resequencer.accumulated_rows(resequencer.plan_of_accumulation(relation, call)) -}}
{%- endmacro %}
