{% macro algorithms() -%}
    {#-
        The algorithms that the rulesets need: contiguous, linked, sorted or sessions. Rows that are not ordered go through the first.
    -#}
    {%- set used = [] -%}
    {%- for group in order_groups().values() -%}{%- do used.append(algorithm_of(group)) -%}{%- endfor -%}
    {%- do return(used | unique | sort) -%}
{%- endmacro %}
