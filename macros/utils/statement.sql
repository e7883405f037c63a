{% macro run_query(sql) -%}
    {#- dbt's macro, for this package's nodes only. -#}
    {%- do return(dbt.run_query(resequencer.escaped_for_adapter(sql))) -%}
{%- endmacro %}

{% macro escaped_for_adapter(sql) -%}
    {#- dbt-glue pastes a statement into a Python literal, which would undo its escapes. -#}
    {%- do return(sql.replace('\\', '\\\\').replace("'", "\\'") if target.type == 'glue' else sql) -%}
{%- endmacro %}

{% macro main_statement() -%}
    {#- Runs the text of a `call` block as a materialization's statement. -#}
    {%- set sql = resequencer.escaped_for_adapter(caller()) -%}
    {%- call statement('main') -%}{{ sql }}{%- endcall -%}
{%- endmacro %}

{% macro check_statement_text() -%}
    {#- Stops the run if the adapter alters the texts in a statement. Patterns and paths would then be wrong without an error. -#}
    {%- set text = 'a\\n /*b*/ c' -%}
    {%- if run_query('select ' ~ sql_text(text) ~ ' as text').rows[0][0] != text -%}
        {%- do setting_error('The adapter ' ~ target.type, 'alters backslashes or comment signs in SQL texts', 'use dbt-spark') -%}
    {%- endif -%}
{%- endmacro %}
