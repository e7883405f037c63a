{% macro check_statement_text() -%}
    {#- Stops the run if the adapter alters the texts in a statement. Patterns and paths would then be wrong without an error. -#}
    {%- set text = 'a\\n /*b*/ c' -%}
    {%- if run_query('select ' ~ sql_text(text) ~ ' as text').rows[0][0] != text -%}
        {%- do setting_error('The adapter ' ~ target.type, 'alters backslashes or comment signs in SQL texts', 'use dbt-spark') -%}
    {%- endif -%}
{%- endmacro %}

{% macro create_view_of_model(statement, query, name) -%}
    {#-
        Runs a statement that creates a view of a model's query. If Spark refuses the query, the error names the model and omits the plan,
        which has hundreds of lines. The bundled adapter shortens errors itself.
    -#}
    {%- if adapter.type() == 'sparksession' -%}
        {%- do adapter.create_view_of_model(statement, name) -%}
    {%- elif query_or_none('execute immediate ' ~ sql_text(statement)) is none -%}
        {%- do check_model_query(query, name) -%}
        {%- do run_query(statement) -%}
    {%- endif -%}
{%- endmacro %}

{% macro check_model_query(query, name) -%}
    {#- The query is passed as text, so that a syntax error is caught too. -#}
    {%- set problem = query_error('execute immediate ' ~ sql_text('select * from (' ~ query ~ '\n) limit 0')) -%}
    {%- do exceptions.raise_database_error('Spark refuses the SQL of ' ~ name ~ ': ' ~ without_plan(problem)) if problem -%}
{%- endmacro %}
