{% macro landing_view(format, landing, files) -%}
    {#-
        The files as a temporary view: {name, columns}, or none where Spark cannot tell their columns. It finds
        them out once, for all queries of the view.
    -#}
    {#- Arrivals and inputs are taken in at the same time, in one session. -#}
    {%- set name = 'view_of_' ~ landing.setting ~ '_' ~ format -%}
    {%- set reader = landing_reader(format, landing, files) -%}
    {%- set statement = 'create or replace temporary view ' ~ name ~ ' using ' ~ format
        ~ ' options (path ' ~ sql_text(reader.path) ~ (', ' ~ reader.options if reader.options) ~ ')' -%}
    {%- if files[0].reader == 'python' -%}
        {%- set created = run_query(
            'create or replace temporary view ' ~ name ~ ' as select record.* from ' ~ files[0].view
        ) is not none -%}
    {#- A script fails over the errors of Parquet footers, which have no SQLSTATE; EXPLAIN reads no more than those. -#}
    {%- elif format in ['parquet', 'avro'] -%}
        {%- set created = query_error('select * from ' ~ landing_relation(format, landing, files)) is none -%}
        {%- do run_query(statement) if created -%}
    {%- else -%}
        {%- set created = query_or_none(statement) is not none -%}
    {%- endif -%}
    {%- set columns = run_query('describe ' ~ name).rows if created else [] -%}
    {#- A column of that name hides which file a row stands in. -#}
    {%- for column in columns if column[0] | lower == '_metadata' -%}{%- do return(none) -%}{%- endfor -%}
    {%- do return({'name': name, 'columns': columns} if created else none) -%}
{%- endmacro %}
