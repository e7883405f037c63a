{% macro instance_step(name) -%}
    {#- A model of the instance fold. In a run without instance events it is a query with no rows, so the fold is not planned. -#}
    {%- if has_instance_events() -%}{%- do return(ref(name)) -%}{%- endif -%}
    {%- set columns = '0L as intake, 0L as place, cast(null as string) as problem' if name.endswith('inputs_resolved')
        else "'' as component, cast(null as " ~ box_type('life') ~ ') as life' -%}
    {%- do return('(select ' ~ columns ~ ' where false) as no_rows') -%}
{%- endmacro %}
