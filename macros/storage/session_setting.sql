{% macro session_setting(name) -%}
    {#- The value of a setting of the Spark session, or none. -#}
    {%- set found = adapter.session_setting(name) if has_session() else run_query('set ' ~ name).rows[0][1] -%}
    {%- do return(found if found != '<undefined>' else none) -%}
{%- endmacro %}
