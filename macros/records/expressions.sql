{% macro expression_names(column=none) -%}
    {#-
        Every word that can name a field in the expressions of resequencer__columns, or in that of one column. Function names are excluded.
        So are bare fields and paths, which are read from the record's text.
    -#}
    {%- set names = [] -%}
    {%- set expressions = settings().columns -%}
    {%- for name in expressions if name == (column or name) and column_path(name) is none -%}
        {#- A quoted token is a name or a string. Strings and the quoted names of nested fields are dropped. -#}
        {%- set text = modules.re.sub('(?s)(`(?:[^`]|``)*`)|' ~ string_literal_pattern(), '\\1 ', without_comments(expressions[name])) -%}
        {%- set text = modules.re.sub('\\.\\s*`(?:[^`]|``)*`', ' ', text) -%}
        {%- for word in modules.re.findall('(?<![\\w.])(?:`((?:[^`]|``)+)`|([A-Za-z_]\\w*)(?!\\w|\\s*\\())', text) -%}
            {%- set word = word[0].replace('``', '`') or word[1] -%}
            {%- if word not in names and not word.startswith('_raw') -%}{%- do names.append(word) -%}{%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(names) -%}
{%- endmacro %}

{% macro bare_path(expression) -%}
    {#- The names in an expression that is only a field or a path (`a`, meta.`device-id`). None for any other expression. -#}
    {%- set name = identifier_pattern() -%}
    {%- set text = (expression | string).strip() -%}
    {%- if not modules.re.fullmatch(name ~ '(?:\\s*\\.\\s*' ~ name ~ ')*', text) -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- if text.startswith('_raw') or text | lower in [
        'null', 'true', 'false', 'current_timestamp', 'localtimestamp', 'current_date', 'current_time', 'current_user', 'session_user',
        'user'
    ] -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- do return(path_names(text)) -%}
{%- endmacro %}

{% macro path_names(text) -%}
    {#- The names in the text of a path such as a.`b c`, without their quotes. -#}
    {%- set names = [] -%}
    {%- for name in modules.re.findall(identifier_pattern(), text) -%}
        {%- do names.append(name[1:-1].replace('``', '`') if name.startswith('`') else name) -%}
    {%- endfor -%}
    {%- do return(names) -%}
{%- endmacro %}

{% macro nested_paths_of(expression, name) -%}
    {#- The paths through which an expression accesses a field, each a list of names. [[]] if it uses the whole field. -#}
    {%- set paths = [] -%}
    {%- set pattern = '(?i)(?<![\\w.`])(?:' ~ modules.re.escape(name) ~ '|' ~ modules.re.escape(quoted_name(name)) ~ ')((?:\\s*\\.\\s*'
        ~ identifier_pattern() ~ ')*)(?!\\w)' -%}
    {%- for within in modules.re.findall(pattern, expression | string) -%}
        {%- do paths.append(path_names(within)) -%}
    {%- endfor -%}
    {%- do return(paths or [[]]) -%}
{%- endmacro %}

{% macro mapped_field_names() -%}
    {#- The field names that resequencer__columns uses, in expressions or at the start of a path. -#}
    {%- set wanted = expression_names() -%}
    {%- for column in settings().columns if column_path(column) is not none -%}
        {%- do wanted.append(column_path(column)[0]) -%}
    {%- endfor -%}
    {%- do return(wanted) -%}
{%- endmacro %}

{% macro _column_expression(column, fields) -%}
    {#-
        The SQL expression for a canonical column: its mapping, or the field of the same name if records are table rows or lines of text.
        None if the column is read from the record's text by path, or is absent.
    -#}
    {%- if column_path(column) is not none -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- do return(settings().columns.get(column, quoted_name(column) if column in fields else none)) -%}
{%- endmacro %}

{% macro decoded_column(column, fields, types={}) -%}
    {#-
        The decoder's SQL for a canonical column: its text by path, the result of its expression, the field of that name, or null. A list
        (parts) is JSON.
    -#}
    {%- if column_path(column) is not none -%}
        {%- do return('_text_' ~ column) -%}
    {%- elif column in computed_columns() -%}
        {%- do return(tried_value(column, types[column])) -%}
    {%- endif -%}
    {%- set expression = _column_expression(column, fields) or 'cast(null as string)' -%}
    {%- do return('to_json(' ~ expression ~ ')' if types.get(column, '').startswith('array') else expression) -%}
{%- endmacro %}

{% macro column_types(fields) -%}
    {#- The Spark type of the source of each canonical column: {column: type}. -#}
    {%- set types = {} -%}
    {%- set expressions = [] -%}
    {%- for column in canonical_columns() -%}
        {%- do types.update({column: 'string'}) -%}
        {%- set expression = _column_expression(column, fields) -%}
        {%- if expression is not none -%}{%- do expressions.append('(' ~ expression ~ ') as ' ~ column) -%}{%- endif -%}
    {%- endfor -%}
    {%- if execute and expressions and fields -%}
        {%- for column in cached_rows('describe query select ' ~ expressions | join(', ') ~ ' from ' ~ empty_referenced_record(fields)) -%}
            {%- do types.update({column[0]: column[1]}) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do return(types) -%}
{%- endmacro %}

{% macro column_type(types, column) -%}
    {#- The type that the decoder gives a canonical column: a timestamp, a map of strings, or a string. `array` is a list as JSON. -#}
    {%- if column == 'parts' and types[column].startswith('array') -%}{%- do return('array') -%}{%- endif -%}
    {%- set is_typed = (column == 'arrived_at' and types[column] == 'timestamp')
        or (column == 'properties' and types[column] == 'map<string,string>') -%}
    {%- do return(types[column] if is_typed else 'string') -%}
{%- endmacro %}

{% macro computed_columns() -%}
    {#- The canonical columns whose expression can cause a Spark error, which excludes bare fields and paths. -#}
    {%- set columns = [] -%}
    {%- set expressions = settings().columns -%}
    {%- for column in expressions if bare_path(expressions[column]) is none -%}
        {%- do columns.append(column) -%}
    {%- endfor -%}
    {%- do return(columns) -%}
{%- endmacro %}
