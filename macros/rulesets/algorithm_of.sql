{% macro algorithm_of(group) -%}
    {#- The algorithm that computes when the messages of an order group are ready (int_resequencer__ready_times_unioned). -#}
    {%- if group.linked_by is not none -%}{%- do return('linked') -%}{%- endif -%}
    {%- do return({'sequence': 'contiguous', 'baking': 'sorted', 'static': 'sorted', 'session': 'sessions'}[group.mode]) -%}
{%- endmacro %}
