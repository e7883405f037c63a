{% macro has_instance_events() -%}
    {#- Whether anything but their routing can happen to instances in this run. While dbt parses, it must see every ref(). -#}
    {%- do return(not execute or model.resource_type == 'unit_test' or messagebox_run().has_instance_events) -%}
{%- endmacro %}
