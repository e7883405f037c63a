{% macro closed_by() -%}
    {#- SQL for the cause that closed a sequence. It reads the columns of the sequence's state. -#}
    {{- "coalesce(gate.ended.ended_by, case when restarted_us is not null then 'restart' end, 'completion')" -}}
{%- endmacro %}
