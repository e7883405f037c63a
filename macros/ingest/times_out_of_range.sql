{% macro times_out_of_range(landing, file) -%}
    {#-
        What to read a Parquet file by that Spark cannot read because of times that it has no room for (milliseconds of more than 63 bits
        in microseconds): {table, fields}, a table in which those times are numbers, at any depth, and its columns as a select list. None
        where something else is wrong with the file.
    -#}
    {%- set view = landing_view('parquet', landing, [file]) -%}
    {%- set is_file = ' where _metadata.file_path = ' ~ sql_text(file.path) -%}
    {%- set described = described_columns(view.name) if view is not none else [] -%}
    {%- set columns, fields, wrong = {}, [], [] -%}
    {%- for column in described -%}
        {%- set name = quoted_name(column.name) -%}
        {%- set times = _times_as_numbers(name, column.type, []).times -%}
        {#- Each time is tried by itself, as those of one struct may have different units. -#}
        {%- for time in times -%}
            {%- set alone = {column.name: _times_as_numbers(name, column.type, times | reject('eq', time) | list).type} -%}
            {%- do wrong.append(time) if not reads_every_value(landing_table(file, alone), alone, [file]) -%}
        {%- endfor -%}
        {%- set read = _times_as_numbers(name, column.type, wrong) -%}
        {%- do columns.update({column.name: read.type}) -%}
        {%- do fields.append(read.value ~ ' as ' ~ name) -%}
    {%- endfor -%}
    {%- if not wrong -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set table = landing_table(file, columns) -%}
    {#- Of both Spark counts the rows by the footer. -#}
    {%- set counts = [] -%}
    {%- for relation in [landing_relation('parquet', landing, [file]), table] -%}
        {%- do counts.append(run_query('select cast(count(*) as string) from ' ~ relation ~ is_file).rows[0][0]) -%}
    {%- endfor -%}
    {%- do return(
        {'table': table, 'fields': fields | join(', ')} if counts[0] == counts[1] and reads_every_value(table, columns, [file]) else none
    ) -%}
{%- endmacro %}
