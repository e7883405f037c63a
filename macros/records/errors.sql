{% macro and_tried_expressions(types) -%}
    {#-
        A column _tried_… for each expression of resequencer__columns, each after a comma. A text has the mark +, and null becomes -.
        So one copy of the expression tells null from an error. Spark resolves each copy in every query that reads the decoder.
    -#}
    {%- for column in computed_columns() -%}
        {%- set expression = with_null_key_checks(settings().columns[column]) -%}
        {%- set marked = "coalesce('+' || cast(" ~ expression ~ " as string), '-')" -%}
        ,
        {{ try_expression(marked if types[column] == 'string' else expression, types[column]) }} as _tried_{{ column }}
    {%- endfor -%}
{%- endmacro %}

{% macro tried_value(column, type) -%}
    {#- SQL for the result of a column's expression (and_tried_expressions). -#}
    {%- set tried = '_tried_' ~ column -%}
    {%- do return('case when ' ~ tried ~ " <> '-' then cast(substr(cast(" ~ tried ~ ' as binary), 2) as string) end' if type == 'string' else tried) -%}
{%- endmacro %}

{% macro try_expression(expression, type='string') -%}
    {#-
        Evaluates an expression of resequencer__columns as a string, a timestamp, a map of strings or (`array`) JSON. A Spark error gives
        null. Spark has no general `try`, but its try_ functions catch errors in their arguments. The expression is inside a `case` without
        `else`, with a condition that Spark cannot fold. Otherwise Spark would evaluate a common subexpression once, outside both try_
        functions. The SQL reads the column _is_readable.
    -#}
    case
        when _is_readable then
        {%- if type == 'timestamp' %} try_add({{ expression }}, interval '0' second)
        {%- elif type == 'map<string,string>' %} from_json({{ try_as_string('to_json(' ~ expression ~ ')') }}, 'map<string,string>')
        {%- else %} {{ try_as_string('to_json(' ~ expression ~ ')' if type == 'array' else expression) }}
        {%- endif %}
    end
{%- endmacro %}

{% macro try_as_string(expression) -%}
    {#- SQL for an expression as a string. A Spark error gives null, because `try_to_binary` catches it. -#}
    {%- do return("cast(try_to_binary(cast(" ~ expression ~ " as string), 'utf-8') as string)") -%}
{%- endmacro %}

{% macro expression_fails(expression, or_gives=false) -%}
    {#-
        SQL: whether a string expression causes a Spark error. Only then is `try_add` null. It takes the length, because Spark skips a
        non-nullable expression in a null check. With `or_gives`, a non-empty result counts too.
    -#}
    {%- do return(
        "(try_add(date'1970-01-01', coalesce(length(" ~ expression ~ "), 0)) "
        ~ ("is distinct from date'1970-01-01')" if or_gives else 'is null)')
    ) -%}
{%- endmacro %}

{% macro _expression_error_detail(column, types, fields) -%}
    {#-
        The failure detail if a canonical column's expression caused a Spark error: the column and its input values. Null otherwise. The SQL
        reads the columns _is_readable and _tried_<column>.
    -#}
    {%- set expression = settings().columns[column] -%}
    {%- set guarded = with_null_key_checks(expression) -%}
    {%- set as_text = 'to_json(' ~ guarded ~ ')' if types[column] in ['map<string,string>', 'array']
        else 'cast(' ~ guarded ~ ' as string)' -%}
    {%- set names = [] -%}
    {%- for name in referenced_fields(fields, column) -%}{%- do names.append(quoted_name(name)) -%}{%- endfor -%}
    {#- Spark's message is looked up by the detail, so records with different values need different details. -#}
    {%- if modules.re.search('\\b_raw\\b', expression) -%}
        {%- do names.append("if(length(_raw) > 80, concat(left(_raw, 80), '… crc32 ', crc32(_raw)), _raw) as _raw") -%}
    {%- endif -%}
    {%- set said = sql_text(column ~ expression_error_phrase() ~ settings().written_columns[column]) -%}
    {%- if names -%}
        {%- set said = said ~ " || coalesce(left(', where ' || " ~ try_as_string('to_json(struct(' ~ names | join(', ') ~ '))')
            ~ ", 300), '')" -%}
    {%- endif -%}
    {#- Spark may also build a map that it cannot read back, such as one with a key of 50,000 characters. -#}
    {%- set has_raised = 'true' if types[column] == 'string' else expression_fails(as_text, or_gives=types[column] == 'map<string,string>') -%}
    case when _is_readable and _tried_{{ column }} is null then case when {{ has_raised }} then {{ said }} end end
{%- endmacro %}

{% macro first_expression_error_detail(types, fields) -%}
    {#- SQL for the failure detail of the first expression of resequencer__columns that caused a Spark error. Null if none did. -#}
    {%- set said = [] -%}
    {%- for column in computed_columns() -%}{%- do said.append(_expression_error_detail(column, types, fields) | trim) -%}{%- endfor -%}
    {%- do return('coalesce(' ~ said | join(', ') ~ ')' if said else 'cast(null as string)') -%}
{%- endmacro %}

{% macro expression_error_phrase() -%}
    {#- The fixed words in the detail of a record that caused a Spark error. -#}
    {%- do return(' cannot be computed: Spark raises an error over ') -%}
{%- endmacro %}

{% macro null_result_detail(column, fields) -%}
    {#-
        The failure detail for a canonical column whose expression gave null: the column, its input values and their types. Null for a bare
        field or path.
    -#}
    {%- if column not in computed_columns() -%}{%- do return('cast(null as string)') -%}{%- endif -%}
    {%- set names, types = [], [] -%}
    {%- for name in referenced_fields(fields, column) -%}
        {%- do names.append(quoted_name(name)) -%}
        {%- do types.append(quoted_name(name) ~ ' ' ~ fields[name]) -%}
    {%- endfor -%}
    {%- set said = sql_text('null, by ' ~ settings().written_columns[column]) -%}
    {%- if not names -%}{%- do return(said) -%}{%- endif -%}
    {%- set values = try_as_string('to_json(struct(' ~ names | join(', ') ~ "), map('ignoreNullFields', 'false'))") -%}
    {%- do return(
        'concat(' ~ said ~ ", ', where ', coalesce(left(" ~ values ~ ", 200), 'nothing can be shown'), "
        ~ sql_text(', read as ' ~ types | join(', ') ~ ' (a value that does not fit is null: see raw_record)') ~ ')'
    ) -%}
{%- endmacro %}

{% macro with_null_key_checks(expression) -%}
    {#-
        Rewrites an expression so that errors occur before a map is built: keys and values are evaluated first, and null keys are checked.
        Spark builds all maps of a task in one buffer, which an error leaves half full, so the next record's map would get this record's
        keys. Duplicate keys cause no error if spark.sql.mapKeyDedupPolicy is LAST_WIN (profiles.yml).
    -#}
    {%- set type = "(?i:\\b(?:map|struct|array)\\s*<(?:[^<>'\"`]|<(?:[^<>'\"`]|<[^<>'\"`]*>)*>)*>)" -%}
    {%- set tokens = modules.re.findall(
        '(?s)' ~ string_literal_pattern()
        ~ '|`(?:[^`]|``)*`|(?i:(?<![\\w.])(?:map|map_from_arrays|map_from_entries|transform_keys)\\s*\\()|' ~ type
        ~ '|[(),]|[^\'`"(),mMtTrRsSaA]+|.',
        without_comments(expression)
    ) -%}
    {%- set calls = [{'name': '', 'arguments': [], 'text': ''}] -%}
    {%- for token in tokens -%}
        {%- set call = calls[-1] -%}
        {%- if token.endswith('(') and not token.startswith(("'", '`', '"')) -%}
            {%- do calls.append({'name': token, 'arguments': [], 'text': ''}) -%}
        {%- elif token == ',' and call.name | length > 1 -%}
            {%- do call.update({'arguments': call.arguments + [call.text], 'text': ''}) -%}
        {%- elif token == ')' and calls | length > 1 -%}
            {%- do calls.pop() -%}
            {%- set arguments = call.arguments + [call.text] -%}
            {#- The options of a Spark function must stay a constant map. -#}
            {%- set are_options = calls[-1].text.rstrip().endswith(',') and calls | length > 1
                and modules.re.search('(?i)\\b(?:from|to|schema_of)_(?:json|csv|xml)\\s*$', calls[-2].text) -%}
            {%- set name = call.name[:-1] | trim | lower if not are_options else none -%}
            {%- set made = call.name ~ arguments | join(',') ~ ')' -%}
            {%- set keys = none -%}
            {%- if name == 'map' and arguments | length % 2 == 0 -%}
                {%- set keys = 'array(' ~ arguments[::2] | join(', ') ~ ')' -%}
                {%- set made = 'map_from_arrays(' ~ keys ~ ', array(' ~ arguments[1::2] | join(', ') ~ '))' -%}
            {%- elif name == 'map_from_arrays' -%}
                {%- set keys = arguments[0] -%}
            {%- elif name == 'map_from_entries' -%}
                {#- The first field of an entry is the key, whatever its name. A null entry makes the map null. -#}
                {%- set entries = 'cast(' ~ arguments[0] ~ ' as array<struct<key:string,value:string>>)' -%}
                {%- set keys = 'if(exists(' ~ entries ~ ", _entry -> _entry is null), array(''), transform(" ~ entries
                    ~ ', _entry -> _entry.key))' -%}
            {%- elif name == 'transform_keys' -%}
                {%- set keys = 'zip_with(map_keys(' ~ arguments[0] ~ '), map_values(' ~ arguments[0] ~ '), ' ~ arguments[1:] | join(',')
                    ~ ')' -%}
            {%- endif -%}
            {%- if keys is not none -%}
                {%- set made = 'if(exists(' ~ keys ~ ", _key -> _key is null), raise_error('a key of a map is null'), " ~ made ~ ')' -%}
            {%- endif -%}
            {%- do calls[-1].update({'text': calls[-1].text ~ made}) -%}
        {%- else -%}
            {%- do call.update({'text': call.text ~ token}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(calls[0].text if calls | length == 1 else expression | string) -%}
{%- endmacro %}
