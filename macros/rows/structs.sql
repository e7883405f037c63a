{% macro row_of(row, values=none) -%}
    {#-
        A new struct of a type in row_fields, as SQL. Fields that are not given are null, and an unknown field is an error.
        Give the fields as keyword arguments, as a mapping, or as a select list in the body of a call block:

            state.attempt + 1 as attempt,
            true as is_open

        sqlfluff cannot follow a call block inside another call or set block of a model. There, pass the select list as `values`.
    -#}
    {%- set given, fields = _given_fields(row, caller() if caller else values, kwargs), [] -%}
    {%- for field in row_fields()[row] -%}
        {%- do fields.append("'" ~ field.strip('`') ~ "', " ~ given.get(field, 'null')) -%}
    {%- endfor -%}
    {{- 'cast(named_struct(' ~ fields | join(', ') ~ ') as ' ~ row_type(row) ~ ')' -}}
{%- endmacro %}

{% macro row_with(of, row, values=none) -%}
    {#-
        A copy of the struct `of` with some fields replaced. They are given as for row_of, and every expression reads the old values.
        `row` is its type in row_fields, or the list of its fields.
    -#}
    {%- set given, fields = _given_fields(row, caller() if caller else values, kwargs), [] -%}
    {%- for field in (row_fields()[row] if row is string else row) -%}
        {%- do fields.append(given.get(field, of ~ '.' ~ field) ~ ' as ' ~ field) -%}
    {%- endfor -%}
    {{- 'struct(' ~ fields | join(', ') ~ ')' -}}
{%- endmacro %}

{% macro extras_with() -%}
    {#- An entry's `extras` with some fields replaced. They are given as for row_of. -#}
    {{- 'cast(' ~ row_with('extras', 'extras', caller() if caller else none, **kwargs) ~ ' as ' ~ row_type('extras') ~ ')' -}}
{%- endmacro %}

{% macro ledger_row(values, batch_group=none) -%}
    {#-
        The select list of a ledger row: `values` {column: expression}, null elsewhere. A batch begins as a group of its own, by default.
        Only some ledgers have the columns body_hash and passthrough.
    -#}
    {%- set types = row_fields().ledger -%}
    {%- set given = _given_fields(
        types | list + ['body_hash', 'passthrough'], values, {'batch_group': batch_group or values.get('batch_id')}
    ) -%}
    {%- set columns = [] -%}
    {%- for column, type in types.items() -%}
        {%- do columns.append((given.get(column) or 'cast(null as ' ~ type ~ ')') ~ ' as ' ~ column) -%}
    {%- endfor -%}
    {{- columns | join(',\n        ') -}}
{%- endmacro %}

{% macro _given_fields(row, values, named) -%}
    {#- The fields that a builder is given, as {field: expression}. Stops at a field that the row lacks. -#}
    {%- set fields = row_fields()[row] if row is string else row -%}
    {%- set given = dict(parse_select_list(values) if values is string else values or {}, **named) -%}
    {%- for field in given if field not in fields -%}
        {%- do exceptions.raise_compiler_error('Unknown field ' ~ field ~ '. macros/rows lists these: ' ~ fields | join(', ')) -%}
    {%- endfor -%}
    {%- do return(given) -%}
{%- endmacro %}

{% macro parse_select_list(select_list) -%}
    {#-
        Splits `expression as name, column, ...` into {name: expression}, and removes its comments.
        A regex finds the commas outside of parentheses and quotes, so the layout does not matter. It follows 32 levels of parentheses.
    -#}
    {%- set quoted = "'(?:[^'\\\\]|\\\\.)*'" ~ '|"(?:[^"\\\\]|\\\\.)*"' -%}
    {%- set in_parentheses = ('\\((?:[^()\'"]|' ~ quoted ~ '|') * 32 ~ '(?!)' ~ ')*\\)' * 32 -%}
    {%- set sql = modules.re.sub('(' ~ quoted ~ ')|--.*|/[*](?s:.*?)[*]/', '\\1', select_list).strip().rstrip(',') -%}
    {%- set items = modules.re.findall('(?:[^,()\'"]|' ~ quoted ~ '|' ~ in_parentheses ~ ')+', sql) -%}
    {%- if items | join(',') != sql -%}
        {%- do exceptions.raise_compiler_error('A parenthesis, quote or comma is out of place in: ' ~ sql) -%}
    {%- endif -%}
    {%- set values = {} -%}
    {%- for item in items -%}
        {%- set words = item.strip().rsplit(none, 2) -%}
        {%- set name = words[-1].rpartition('.')[2] -%}
        {%- if words | length > 1 and (words | length < 3 or words[1] | lower != 'as') -%}
            {%- do exceptions.raise_compiler_error('Expected `expression as field`, but found: ' ~ item | trim) -%}
        {%- elif name in values -%}
            {%- do exceptions.raise_compiler_error('The field ' ~ name ~ ' is set twice.') -%}
        {%- endif -%}
        {%- do values.update({name: words[0]}) -%}
    {%- endfor -%}
    {%- do return(values) -%}
{%- endmacro %}
