{% macro csv_records(landing, files) -%}
    {#- Queries like landing_records for CSV files with one record per line, one query per header. All values stay strings. -#}
    {%- set queries = [] -%}
    {%- for group in _csv_groups(landing, files) -%}
        {%- set columns = [] -%}
        {%- for name in group.names -%}{%- do columns.append(quoted_name(name) ~ ' string') -%}{%- endfor -%}
        {#- Spark puts a line that it cannot read into this column. Its name is longer than all others. -#}
        {%- set corrupt = '_' * (1 + group.names | map('length') | max) -%}
        {%- set parsed = 'from_csv(value, ' ~ sql_text((columns + [corrupt ~ ' string']) | join(', ')) ~ ', '
            ~ csv_options(landing, corrupt, group.escape) ~ ')' -%}
        {%- set is_foreign = group.rows and (group.names | length == 1 or '\x00' in group.names | join)
            and modules.re.search('[;\t|\x00]', group.names | join) -%}
        {%- set query -%}
    select
        file_path,
        place,
        value as raw_record,
        case
            when {{ 'false' if is_foreign else 'true' }} {{ 'and value rlike ' ~ sql_text(group.rows) if group.rows }}
                and get_json_object(parsed, '$.{{ corrupt }}') is null then parsed
        end as record_json,
        cast(null as string) as fault,
        true as is_readable,
        cast(null as bigint) as line
    from (
        select *, {{ try_as_string(as_json(parsed)) }} as parsed
        from ({{ _csv_lines(landing, group.files) }}) as lines
        {% if group.first_line is not none -%} where make_valid_utf8(value) <> {{ sql_text(group.first_line) }} {%- endif %}
    ) as parsed_lines
        {%- endset -%}
        {%- do queries.append(query) -%}
    {%- endfor -%}
    {%- do return(queries) -%}
{%- endmacro %}

{% macro _csv_groups(landing, files) -%}
    {#-
        CSV files that SQL reads alike: [{first_line, names, escape, rows, files}]. `rows` is the pattern that a row must match, or none
        where Python has checked the file. Without Python, one query finds each file's first line, and whether it escapes quotes as RFC
        4180 or as Spark does.
    -#}
    {%- set options = lowercase_options(landing) -%}
    {%- set escapes = [options.escape] if options.get('escape') else [options.get('quote') or '"', '\\'] -%}
    {%- set unknown = {} -%}
    {%- for file in files if file.csv is not defined -%}
        {%- do file.update({
            'csv': {'first_line': file.plan.header, 'escape': escapes[0], 'rows': none} if file.plan.get('header') else none
        }) -%}
        {%- do unknown.update({file.path: file}) if file.csv is none -%}
    {%- endfor -%}
    {%- if unknown -%}
        {%- set counts = [] -%}
        {%- for escape in escapes -%}
            {%- do counts.append('count_if(value not rlike ' ~ sql_text(_csv_patterns(landing, escape).line) ~ ')') -%}
        {%- endfor -%}
        {%- set lines = _csv_lines(landing, unknown.values() | list) -%}
        {%- for row in run_query(
            'select file_path, make_valid_utf8(min_by(value, place)), ' ~ counts | join(', ') ~ ' from (' ~ lines ~ ') group by file_path'
        ).rows -%}
            {%- set is_sparks = modules.re.search('/part-[0-9]{5}-(tid-[0-9]+-)?[0-9a-f]{8}-[^/]*$', row[0]) is not none -%}
            {%- set chosen = -1 if row[-1] < row[2] or (row[-1] == row[2] and is_sparks) else 0 -%}
            {#- After a line with an open quote, the rest of its cell must not pass as a row. -#}
            {%- set rows = _csv_patterns(landing, escapes[chosen])['strict' if row[chosen or 2] else 'line'] -%}
            {%- do unknown[row[0]].update({'csv': {'first_line': row[1], 'escape': escapes[chosen], 'rows': rows}}) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- set groups = {} -%}
    {%- for file in files if file.csv is not none -%}
        {%- set names = _csv_names(landing, file.csv.first_line, file.csv.escape) -%}
        {%- set key = dict(
            file.csv, first_line=file.csv.first_line if options.get('header', 'true') | lower == 'true' else none, names=names
        ) -%}
        {%- do groups.setdefault(tojson(key), dict(key, files=[])).files.append(file) -%}
    {%- endfor -%}
    {%- do return(groups.values() | list) -%}
{%- endmacro %}

{% macro _csv_lines(landing, files) -%}
    {#- The lines of CSV files as in text_lines, without empty rows and comments. -#}
    {%- set options = lowercase_options(landing) -%}
    {%- set empty = ' \t' ~ options.get('sep', options.get('delimiter', ',')).replace('\\t', '\t') -%}
    select * from ({{ text_lines(landing, files) }}) as lines
    where trim(both {{ sql_text(empty) }} from value) <> ''
    {%- if options.get('comment') %} and not startswith(value, {{ sql_text(options.comment) }}){% endif %}
{%- endmacro %}

{% macro _csv_names(landing, first_line, escape) -%}
    {#-
        The column names of a CSV file. An empty or repeated name gets its position. Without a header, the names come from `schema`, or are
        _c0, _c1, …
    -#}
    {%- set options = lowercase_options(landing) -%}
    {%- set has_header = options.get('header', 'true') | lower == 'true' -%}
    {%- if not has_header and landing.schema is not none -%}
        {%- do return(schema_fields(landing.schema) | list) -%}
    {%- endif -%}
    {%- set separator, quote = options.get('sep', options.get('delimiter', ',')).replace('\\t', '\t'), options.get('quote', '"') -%}
    {%- set cells, names = [], [] -%}
    {%- for cell in modules.re.findall(_csv_patterns(landing, escape).cell, separator ~ first_line) | map('trim') -%}
        {%- set is_quoted = quote and cell | length > 1 and cell[0] == quote and cell[-1] == quote -%}
        {%- do cells.append('' if not has_header else cell[1:-1].replace(escape ~ quote, quote) | trim if is_quoted else cell) -%}
    {%- endfor -%}
    {%- set lower = cells | map('lower') | list -%}
    {%- for cell in cells -%}
        {%- do names.append('_c' ~ loop.index0 if not cell else cell ~ (loop.index0 if lower.count(cell | lower) > 1)) -%}
    {%- endfor -%}
    {%- do return(names) -%}
{%- endmacro %}

{% macro _csv_patterns(landing, escape) -%}
    {#-
        Regular expressions for a CSV line in which `escape` precedes a quote inside quotes.
          cell    for Python: one cell with the separator before it; its group is the cell's text
          line    for Java: a whole row
          strict  for Java: a whole row in which only quoted cells have quotes
    -#}
    {%- set options = lowercase_options(landing) -%}
    {%- set separator = modules.re.escape(options.get('sep', options.get('delimiter', ',')).replace('\\t', '\t')) -%}
    {%- set quote = modules.re.escape(options.get('quote', '"') or '\x00') -%}
    {%- set escape = modules.re.escape(escape) -%}
    {%- set escaped = quote ~ quote if escape == quote else escape ~ '.' -%}
    {%- set quoted = ' *' ~ quote ~ '(?:[^' ~ quote ~ escape ~ ']|' ~ escaped ~ ')*+' ~ quote ~ ' *' -%}
    {%- set cell = quoted ~ '|(?!' ~ quote ~ ')(?:(?!' ~ separator ~ ').)*+' -%}
    {%- set strict = quoted ~ '|(?:(?!' ~ separator ~ ')[^' ~ quote ~ '])*+' -%}
    {%- do return({
        'cell': '(?s)' ~ separator ~ '(' ~ cell.replace(')*+', ')*') ~ '|(?:(?!' ~ separator ~ ').)*)',
        'line': '(?s)^(?:' ~ cell ~ ')(?:' ~ separator ~ '(?:' ~ cell ~ '))*+\\z',
        'strict': '(?s)^(?:' ~ strict ~ ')(?:' ~ separator ~ '(?:' ~ strict ~ '))*+\\z',
    }) -%}
{%- endmacro %}

{% macro csv_types(landing, files, names) -%}
    {#- The types of the named columns of CSV files: {name: type}. Each is the first type to which Spark can convert all values. -#}
    {%- set options = lowercase_options(landing) -%}
    {%- set shapes = {
        'int': '^[+-]?[0-9]+$', 'bigint': '^[+-]?[0-9]+$', 'decimal(38,0)': '^[+-]?[0-9]+$', 'double': '',
        'date': '' if 'dateformat' in options else '^[0-9]{4}-[0-9]{2}-[0-9]{2}$', 'timestamp': '', 'boolean': '',
    } -%}
    {%- set as_one_cell = dict(landing, options=dict(options, sep='\x1f', delimiter='\x1f')) -%}
    {%- set tests = [] -%}
    {%- for type, shape in shapes.items() -%}
        {%- set read = try_as_string('from_csv(text, ' ~ sql_text('v ' ~ type) ~ ', ' ~ csv_options(as_one_cell) ~ ').v') -%}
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
    {%- for group in _csv_groups(landing, by_sql) + files | map(attribute='plan') | list -%}
        {%- for name in group.get('names') or [] -%}{%- do fields.update({name: 'string'}) -%}{%- endfor -%}
    {%- endfor -%}
    {%- for row in found.rows -%}{%- do fields.update({row[0]: row[1]}) -%}{%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}
