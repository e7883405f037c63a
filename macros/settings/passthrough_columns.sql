{% macro passthrough_columns() -%}
    {#- This package's unit tests have none, because their fixtures lack the user's fields. -#}
    {%- set is_set = var('resequencer__passthrough_columns', none) and model.resource_type != 'unit_test' -%}
    {%- do return(settings().passthrough_columns if is_set else []) -%}
{%- endmacro %}
