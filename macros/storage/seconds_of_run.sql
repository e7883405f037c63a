{% macro seconds_of_run() -%}
    {#- Since this dbt command began. -#}
    {%- do return((modules.datetime.datetime.now(modules.pytz.utc) - run_started_at).total_seconds()) -%}
{%- endmacro %}
