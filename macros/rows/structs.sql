{% macro row_of(row) -%}
    {#- A new row of a type (row_fields), as SQL: the fields that are given by name, null elsewhere. -#}
    {%- set fields = [] -%}
    {%- for field in row_fields()[row] -%}{%- do fields.append("'" ~ field ~ "', " ~ kwargs.get(field, 'null')) -%}{%- endfor -%}
    {{- 'cast(named_struct(' ~ fields | join(', ') ~ ') as ' ~ row_type(row) ~ ')' -}}
{%- endmacro %}

{% macro _row_with(of, fields) -%}
    {#- A copy of the row `of` (an expression) with all its `fields`, and the named ones replaced. -#}
    {%- set changed = [] -%}
    {%- for field in fields -%}{%- do changed.append(kwargs.get(field, of ~ '.' ~ field) ~ ' as ' ~ field) -%}{%- endfor -%}
    {{- 'struct(' ~ changed | join(', ') ~ ')' -}}
{%- endmacro %}

{% macro new_row(row) -%}
    {#- A new struct of a type in row_fields. The body of the call block lists its fields, as for `updated`. The others are null. -#}
    {{- row_of(row, **_parse_select_list(caller(), row_fields()[row])) -}}
{%- endmacro %}

{% macro updated(of, fields, changes=none) -%}
    {#-
        A copy of the struct `of` with some of its `fields` changed. Spark SQL has no function for this. Write the changes as a select
        list, in the body of a call block:

            state.attempt + 1 as attempt,
            true as is_open

        Every expression reads the old values. In a model, sqlfluff cannot follow a call block inside another call or set block.
        There, put the select list into a set block and pass it as `changes`.
    -#}
    {{- _row_with(of, fields, **_parse_select_list(caller() if changes is none else changes, fields)) -}}
{%- endmacro %}

{% macro extras_with() -%}
    {#- An entry's `extras` with the named fields replaced. -#}
    {{- 'cast(' ~ _row_with('extras', row_fields().extras, **kwargs) ~ ' as ' ~ row_type('extras') ~ ')' -}}
{%- endmacro %}

{% macro updated_extras() -%}
    {#- The column `extras` with some fields changed. The body of the call block lists them, as for `updated`. -#}
    {{- extras_with(**_parse_select_list(caller(), row_fields().extras)) -}}
{%- endmacro %}

{% macro box_struct(row, values=none) -%}
    {#- A new MessageBox row (box_types). `values` is {field: expression}, or a call block lists the fields. The others are null. -#}
    {%- set values = _parse_select_list(caller(), box_types()[row]) if values is none else values -%}
    {%- set fields = [] -%}
    {%- for field in box_types()[row] -%}
        {%- do fields.append("'" ~ field | replace('`', '') ~ "', " ~ values.get(field, 'null')) -%}
    {%- endfor -%}
    {{- 'cast(named_struct(' ~ fields | join(', ') ~ ') as ' ~ box_type(row) ~ ')' -}}
{%- endmacro %}

{% macro box_with(row, name, values) -%}
    {#- A copy of the MessageBox row (box_types) in `name`, with `values` {field: expression} replaced. -#}
    {%- set fields = [] -%}
    {%- for field in box_types()[row] -%}
        {%- do fields.append("'" ~ field | replace('`', '') ~ "', " ~ values.get(field, name ~ '.' ~ field)) -%}
    {%- endfor -%}
    {{- 'named_struct(' ~ fields | join(', ') ~ ')' -}}
{%- endmacro %}

{% macro _parse_select_list(select_list, fields) -%}
    {#-
        Splits `expression as field, ...` into {field: expression}, and removes its `--` comments. Each name must be one of `fields`.
        A regex finds the commas outside of parentheses and quotes, so the layout does not matter. It follows 32 levels of parentheses.
    -#}
    {%- set quoted = "'(?:[^'\\\\]|\\\\.)*'" ~ '|"(?:[^"\\\\]|\\\\.)*"' -%}
    {%- set in_parentheses = ('\\((?:[^()\'"]|' ~ quoted ~ '|') * 32 ~ '(?!)' ~ ')*\\)' * 32 -%}
    {%- set sql = modules.re.sub('(' ~ quoted ~ ')|--.*', '\\1', select_list).strip().rstrip(',') -%}
    {%- set items = modules.re.findall('(?:[^,()\'"]|' ~ quoted ~ '|' ~ in_parentheses ~ ')+', sql) -%}
    {%- if items | join(',') != sql -%}
        {%- do exceptions.raise_compiler_error('A parenthesis, quote or comma is out of place in: ' ~ sql) -%}
    {%- endif -%}
    {%- set values = {} -%}
    {%- for item in items -%}
        {%- set words = item.strip().rsplit(none, 2) -%}
        {%- if words | length < 3 or words[1] | lower != 'as' -%}
            {%- do exceptions.raise_compiler_error('Expected `expression as field`, but found: ' ~ item | trim) -%}
        {%- elif words[2] not in fields -%}
            {%- do exceptions.raise_compiler_error('Unknown field ' ~ words[2] ~ '. The fields are: ' ~ fields | join(', ')) -%}
        {%- elif words[2] in values -%}
            {%- do exceptions.raise_compiler_error('The field ' ~ words[2] ~ ' is set twice.') -%}
        {%- endif -%}
        {%- do values.update({words[2]: words[0]}) -%}
    {%- endfor -%}
    {%- do return(values) -%}
{%- endmacro %}

{% macro ledger_row(values, batch_group=none) -%}
    {#-
        The select list of a ledger row: `values` {column: expression}, null elsewhere. `batch_group` is the batch whose partition holds the
        row, by default the row's own batch.
    -#}
    {%- set given = dict(values, batch_group=batch_group or values.get('batch_id')) -%}
    {%- set columns = [] -%}
    {%- for column, type in row_fields().ledger.items() -%}
        {%- do columns.append((given.get(column) or 'cast(null as ' ~ type ~ ')') ~ ' as ' ~ column) -%}
    {%- endfor -%}
    {{- columns | join(',\n        ') -}}
{%- endmacro %}

{% macro fold_in_parts(items, start, fields, finished) -%}
    {#-
        Spark's `aggregate` over `items`, for a state that collects results in arrays. The call block holds the lambda of one step.
        Spark copies the state at each step, so the results are set aside after every 32 items, and again after every 4,096.
        `finished` is {array field: SQL for whether later steps can do without its element `result`}.
    -#}
    {%- set step = caller() -%}
    {%- set ns = namespace(fold=step) -%}
    {%- for level, items_of_level in [('part', 'part'), ('block', _slices('block', 32))] -%}
        {%- set needed, joined = {}, {} -%}
        {%- for field, is_finished in finished.items() -%}
            {%- set earlier = 'before_' ~ level ~ '.' ~ field -%}
            {%- do needed.update({field: 'filter(' ~ earlier ~ ', result -> not (' ~ is_finished ~ '))'}) -%}
            {%- do joined.update({field: 'concat(filter(' ~ earlier ~ ', result -> ' ~ is_finished ~ '), after.' ~ field ~ ')'}) -%}
        {%- endfor -%}
        {%- set fold -%}
            (before_{{ level }}, {{ level }}) -> aggregate(
                {{ items_of_level }},
                {{ _row_with('before_' ~ level, fields, **needed) }},
                {{ ns.fold }},
                after -> {{ _row_with('after', fields, **joined) }}
            )
        {%- endset -%}
        {%- set ns.fold = fold -%}
    {%- endfor -%}
    aggregate({{ _slices(items, 4096) }}, {{ start }}, {{ ns.fold }})
{%- endmacro %}

{% macro _slices(items, size) -%}
    {#- SQL that splits an array into arrays of `size` items. The last one is shorter, and may be empty. -#}
    transform(sequence(0, size({{ items }}) div {{ size }}), nth -> slice({{ items }}, {{ size }} * nth + 1, {{ size }}))
{%- endmacro %}
