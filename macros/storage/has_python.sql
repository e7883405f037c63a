{% macro has_python() -%}
    {#- Whether Spark's workers run Python, so that the Python readers can read files. -#}
    {%- do return(has_session() and settings().python_models) -%}
{%- endmacro %}
