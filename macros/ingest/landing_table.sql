{% macro landing_table(file, columns) -%}
    {#-
        Creates a table over a Parquet file to read it with other types, and returns its name. Spark cannot apply a schema to a file that is
        named in a query, and a view has no _metadata. `forget_landing_tables` drops the table. The file is not changed.
    -#}
    {%- set tables = graph.setdefault('_resequencer_landing_tables', []) -%}
    {%- set name = api.Relation.create(
        schema=target.schema, identifier='resequencer__landing_' ~ invocation_id.replace('-', '') ~ '_' ~ tables | length
    ) | string -%}
    {%- do tables.append(name) -%}
    {#- Spark reports a path URL-encoded, with a plus left as it is. -#}
    {%- set folder = run_query('select url_decode(' ~ sql_text(file.path.rsplit('/', 1)[0].replace('+', '%2B')) ~ ')').rows[0][0] -%}
    {%- set types = [] -%}
    {%- for column, type in columns.items() -%}{%- do types.append(quoted_name(column) ~ ' ' ~ type) -%}{%- endfor -%}
    {%- do run_query(
        'create table ' ~ name ~ ' (' ~ types | join(', ') ~ ") using parquet options (recursiveFileLookup 'true') location "
        ~ sql_text(folder)
    ) -%}
    {%- do return(name) -%}
{%- endmacro %}
