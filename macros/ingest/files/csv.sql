{% macro csv_records(landing, files) -%}
    {#-
        Queries like landing_records for CSV files with one record per line, one query per header. All values stay
        strings.
    -#}
    {%- set queries = [] -%}
    {%- for group in _csv_groups(landing, files) -%}
        {%- set columns = [] -%}
        {%- for name in group.names -%}{%- do columns.append(quoted_name(name) ~ ' string') -%}{%- endfor -%}
        {#- Spark puts a line that it cannot read into this column. Its name is longer than all others. -#}
        {%- set corrupt = '_' * (1 + group.names | map('length') | max) -%}
        {%- set row_type = (columns + [corrupt ~ ' string']) | join(', ') -%}
        {%- set parsed -%}
            from_csv(value, {{ sql_text(row_type) }}, {{ csv_options(landing, corrupt, group.escape) }})
        {%- endset -%}
        {%- set is_foreign = group.rows and (group.names | length == 1 or '\x00' in group.names | join)
            and modules.re.search('[;\t|\x00]', group.names | join) -%}

        {%- set query -%}
            select
                file_path,
                place,
                value as raw_record,
                case
                    when
                        {{ 'false' if is_foreign else 'true' }}
                        {%- if group.rows %}
                        and value rlike {{ sql_text(group.rows) }}
                        {%- endif %}
                        and get_json_object(parsed, '$.{{ corrupt }}') is null
                        then parsed
                end as record_json,
                cast(null as string) as fault,
                true as is_readable,
                cast(null as bigint) as line
            from (
                select *, {{ try_as_string(as_json(parsed)) }} as parsed
                from ({{ _csv_lines(landing, group.files) }}) as lines
                {%- if group.first_line is not none %}
                where make_valid_utf8(value) <> {{ sql_text(group.first_line) }}
                {%- endif %}
            ) as parsed_lines
        {%- endset -%}
        {%- do queries.append(query) -%}
    {%- endfor -%}
    {%- do return(queries) -%}
{%- endmacro %}

{% macro _csv_groups(landing, files) -%}
    {#-
        CSV files that SQL reads alike: [{first_line, names, escape, rows, files}]. `rows` is the pattern that a row
        must match, or none where Python has checked the file. Without Python, one query finds each file's first line,
        and whether it escapes quotes as RFC 4180 or as Spark does.
    -#}
    {%- set options = lowercase_options(landing) -%}
    {%- set escapes = [options.escape] if options.get('escape') else [options.get('quote') or '"', '\\'] -%}

    {%- set unknown = {} -%}
    {%- for file in files if file.csv is not defined -%}
        {%- if file.plan.get('header') -%}
            {%- do file.update({'csv': {'first_line': file.plan.header, 'escape': escapes[0], 'rows': none}}) -%}
        {%- else -%}
            {%- do file.update({'csv': none}) -%}
            {%- do unknown.update({file.path: file}) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- do _detect_csv_layouts(landing, unknown, escapes) if unknown -%}

    {%- set has_header = options.get('header', 'true') | lower == 'true' -%}
    {%- set groups = {} -%}
    {%- for file in files if file.csv is not none -%}
        {%- set names = _csv_names(landing, file.csv.first_line, file.csv.escape) -%}
        {%- set key = dict(file.csv, first_line=file.csv.first_line if has_header else none, names=names) -%}
        {%- do groups.setdefault(tojson(key), dict(key, files=[])).files.append(file) -%}
    {%- endfor -%}
    {%- do return(groups.values() | list) -%}
{%- endmacro %}

{% macro _detect_csv_layouts(landing, files_by_path, escapes) -%}
    {#- Sets `csv` on each file that has a line. Of two escapes, the one with fewer invalid lines is chosen. -#}
    {%- set query -%}
        select
            file_path,
            make_valid_utf8(min_by(value, place)),
            {%- for escape in escapes %}
            count_if(value not rlike {{ sql_text(_csv_patterns(landing, escape).line) }}){{ ',' if not loop.last }}
            {%- endfor %}
        from ({{ _csv_lines(landing, files_by_path.values() | list) }})
        group by file_path
    {%- endset -%}

    {%- for row in run_query(query).rows -%}
        {%- set path, first_line, invalid = row[0], row[1], [row[2], row[-1]] -%}
        {%- set is_from_spark = modules.re.search('/part-[0-9]{5}-(tid-[0-9]+-)?[0-9a-f]{8}-[^/]*$', path) -%}
        {%- set chosen = -1 if invalid[-1] < invalid[0] or (invalid[-1] == invalid[0] and is_from_spark) else 0 -%}
        {#- After a line with an open quote, the rest of its cell must not pass as a row. -#}
        {%- set rows = _csv_patterns(landing, escapes[chosen])['strict' if invalid[chosen] else 'line'] -%}
        {%- do files_by_path[path].update(csv={'first_line': first_line, 'escape': escapes[chosen], 'rows': rows}) -%}
    {%- endfor -%}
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
        The column names of a CSV file. An empty or repeated name gets its position. Without a header, the names come
        from `schema`, or are _c0, _c1, …
    -#}
    {%- set options = lowercase_options(landing) -%}
    {%- set has_header = options.get('header', 'true') | lower == 'true' -%}
    {%- if not has_header and landing.schema is not none -%}
        {%- do return(schema_fields(landing.schema) | list) -%}
    {%- endif -%}

    {%- set separator = options.get('sep', options.get('delimiter', ',')).replace('\\t', '\t') -%}
    {%- set quote = options.get('quote', '"') -%}
    {%- set cells, names = [], [] -%}
    {%- for cell in modules.re.findall(_csv_patterns(landing, escape).cell, separator ~ first_line) | map('trim') -%}
        {%- set is_quoted = quote and cell | length > 1 and cell[0] == quote and cell[-1] == quote -%}
        {%- set text = cell[1:-1].replace(escape ~ quote, quote) | trim if is_quoted else cell -%}
        {%- do cells.append(text if has_header else '') -%}
    {%- endfor -%}

    {%- set lower = cells | map('lower') | list -%}
    {%- for cell in cells -%}
        {%- set is_repeated = lower.count(cell | lower) > 1 -%}
        {%- do names.append((cell or '_c') ~ (loop.index0 if is_repeated or not cell)) -%}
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
    {#- The types of the named columns of CSV files: {name: type}. -#}
    {%- set found = run_query(_csv_value_types(landing, files, names)) -%}

    {#- A column without any value is text. -#}
    {%- set fields = {} -%}
    {%- set by_sql = files | selectattr('reader', 'eq', 'sql') | selectattr('is_readable') | list -%}
    {%- for group in _csv_groups(landing, by_sql) + files | map(attribute='plan') | list -%}
        {%- for name in group.get('names') or [] -%}{%- do fields.update({name: 'string'}) -%}{%- endfor -%}
    {%- endfor -%}

    {%- for row in found.rows -%}{%- do fields.update({row[0]: row[1]}) -%}{%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}

{% macro _csv_value_types(landing, files, names) -%}
    {#- A query of each named column that has values, with the first type to which Spark can convert them all. -#}
    {%- set options = lowercase_options(landing) -%}
    {%- set shapes = {
        'int': '^[+-]?[0-9]+$',
        'bigint': '^[+-]?[0-9]+$',
        'decimal(38,0)': '^[+-]?[0-9]+$',
        'double': '',
        'date': '' if 'dateformat' in options else '^[0-9]{4}-[0-9]{2}-[0-9]{2}$',
        'timestamp': '',
        'boolean': '',
    } -%}
    {%- set as_one_cell = dict(landing, options=dict(options, sep='\x1f', delimiter='\x1f')) -%}

    select
        name,
        case
            {%- for type, shape in shapes.items() %}
            {%- set converted -%}
                from_csv(text, {{ sql_text('v ' ~ type) }}, {{ csv_options(as_one_cell) }}).v
            {%- endset %}
            when bool_and(text rlike {{ sql_text(shape) }} and {{ try_as_string(converted) }} is not null)
                then {{ sql_text(type) }}
            {%- endfor %}
            else 'string'
        end
    from (
        select distinct name, text
        from (
            select explode(from_json(make_valid_utf8(record_json), 'map<string,string>')) as (name, text)
            from ({{ landing_records(landing, files) }})
        )
        where lower(name) in {{ sql_texts(names | map('lower') | list) }}
    )
    group by name
{%- endmacro %}
