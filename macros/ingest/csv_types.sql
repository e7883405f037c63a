{% macro csv_types(landing, files, names) -%}
    {#- The types of the named columns of CSV files: {name: type}. Each is the first type to which Spark can convert all values. -#}
    {%- set options = lower_options(landing) -%}
    {%- set shapes = {
        'int': '^[+-]?[0-9]+$', 'bigint': '^[+-]?[0-9]+$', 'decimal(38,0)': '^[+-]?[0-9]+$', 'double': '',
        'date': '' if 'dateformat' in options else '^[0-9]{4}-[0-9]{2}-[0-9]{2}$', 'timestamp': '', 'boolean': '',
    } -%}
    {%- set as_one_cell = dict(landing, options=dict(options, sep='\x1f', delimiter='\x1f')) -%}
    {%- set tests = [] -%}
    {%- for type, shape in shapes.items() -%}
        {%- set read = tried_text('from_csv(text, ' ~ sql_text('v ' ~ type) ~ ', ' ~ csv_options(as_one_cell) ~ ').v') -%}
        {%- do tests.append('when bool_and(text rlike ' ~ sql_text(shape) ~ ' and ' ~ read ~ ' is not null) then ' ~ sql_text(type)) -%}
    {%- endfor -%}
    {%- set found = run_query(
        'select name, case ' ~ tests | join(' ') ~ " else 'string' end from (select distinct name, text from ("
        ~ "select explode(from_json(make_valid_utf8(record_json), 'map<string,string>')) as (name, text) from ("
        ~ landing_records(landing, files) ~ '))'
        ~ ' where lower(name) in ' ~ sql_texts(names | map('lower') | list) ~ ') group by name'
    ) -%}
    {#- A column without any value is text. -#}
    {%- set fields = {} -%}
    {%- set by_sql = files | selectattr('reader', 'eq', 'sql') | selectattr('is_readable') | list -%}
    {%- for group in csv_groups(landing, by_sql) + files | map(attribute='plan') | list -%}
        {%- for name in group.get('names') or [] -%}{%- do fields.update({name: 'string'}) -%}{%- endfor -%}
    {%- endfor -%}
    {%- for row in found.rows -%}{%- do fields.update({row[0]: row[1]}) -%}{%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}
