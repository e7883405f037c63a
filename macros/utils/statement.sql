{% macro statement(name=none, fetch_result=false, auto_begin=true, language='sql') -%}
    {#- dbt's macro, for this package's nodes only. dbt-glue pastes a statement into a Python literal, which would undo its escapes. -#}
    {%- if execute -%}
        {%- set text = caller() -%}
        {%- call dbt.statement(name, fetch_result, auto_begin, language) -%}
            {{- text.replace('\\', '\\\\').replace("'", "\\'") if target.type == 'glue' else text -}}
        {%- endcall -%}
    {%- endif -%}
{%- endmacro %}

{% macro check_statement_text() -%}
    {#- Stops the run if the adapter alters the texts in a statement. Patterns and paths would then be wrong without an error. -#}
    {%- set text = 'a\\n /*b*/ c' -%}
    {%- if run_query('select ' ~ sql_text(text) ~ ' as text').rows[0][0] != text -%}
        {%- do setting_error('The adapter ' ~ target.type, 'alters backslashes or comment signs in SQL texts', 'use dbt-spark') -%}
    {%- endif -%}
{%- endmacro %}
