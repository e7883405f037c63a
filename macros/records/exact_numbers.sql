{% macro exact_record(text, fields) -%}
    {#-
        A record's fields as an array of strings, in the order of parsed_field_names, with each number as it was sent. Spark's JSON reader
        preserves only strings, so numbers are first marked and quoted. `unquote_json_numbers` removes the marks. The result is null for an
        invalid record.
    #}
    transform(
        array(from_json({{ quote_json_numbers(text) }}, 'map<string,string>', {{ json_options() }})),
        _map -> case when _map is not null then transform(array{{ sql_texts(parsed_field_names(fields)) }}, _name -> {{ map_field(
            '_map', '_name'
        ) }}) end
    )[0]
{%- endmacro %}

{% macro exact_map(text) -%}
    {#-
        SQL that reads a JSON object as a map of strings and keeps each number as it was sent. If Spark would reformat a number, all numbers
        are first marked and quoted. Null if the text is not an object.
    -#}
    case
        when {{ has_numbers_to_quote(text) }}
            then transform_values(from_json({{ quote_json_numbers(text) }}, 'map<string,string>'), (_name, _value) -> {{
                unquote_json_numbers('_value') | trim
            }})
        else from_json({{ text }}, 'map<string,string>')
    end
{%- endmacro %}

{% macro exact_row(text, fields) -%}
    {#-
        SQL that reads a JSON object as a struct of `fields` (strings and maps of strings) and keeps each number as it was sent (exact_map).
        Null if the text is not an object.
    -#}
    {%- set has_numbers = has_numbers_to_quote(text) -%}
    transform(
        array(named_struct(
            'row', from_json(case when {{ has_numbers }} then {{ quote_json_numbers(text) }} else {{ text }} end, {{ sql_text(
                struct_type_of(fields)
            ) }}),
            'is_marked', {{ has_numbers }}
        )),
        _read -> case
            when not _read.is_marked or _read.row is null then _read.row
            else named_struct(
                {%- for field, type in fields.items() %}
                {{ sql_text(field.strip('`')) }},
                {%- if type == 'string' %} {{ unquote_json_numbers('_read.row.' ~ field) | trim }}
                {%- else %} transform_values(_read.row.{{ field }}, (_name, _value) -> {{ unquote_json_numbers('_value') | trim }})
                {%- endif -%}{{ ',' if not loop.last }}
                {%- endfor %}
            )
        end
    )[0]
{%- endmacro %}

{% macro needs_exact_reading(fields) -%}
    {#-
        SQL over `record`, `_json` and `_lower`: whether Spark's struct reader would change or miss part of a record. It reformats a number
        with a fraction or an exponent through a double, and it misses a name that differs only in case. Such records are rare, and
        exact_record reads them again.
    -#}
    {%- set names = parsed_field_names(fields) -%}
    {%- if names | map('lower') | unique | list | length < names | length -%}
        {%- do return('true') -%}
    {%- endif -%}
    {%- set conditions = [has_fraction('_json')] -%}
    {%- for name in names -%}
        {%- do conditions.append(
            '(record.' ~ quoted_name(name) ~ ' is null and contains(_lower, ' ~ sql_text(tojson(name | lower)) ~ '))'
        ) -%}
    {%- endfor -%}
    {%- do return('(' ~ conditions | join(' or ') ~ ') and not (' ~ has_number_mark('_json', '_lower') ~ ')') -%}
{%- endmacro %}

{% macro quote_json_numbers(text) -%}
    {#-
        SQL that turns each number of a JSON text into a string that starts with a mark. `unquote_json_numbers` removes the marks. The
        quantifiers are possessive, so the pattern never recurses or backtracks on a long record.
    -#}
    {%- set number = '\\G((?:[^"0-9-]++|-(?![0-9])|"[^"\\\\]*+(?:\\\\.[^"\\\\]*+)*+")*+)(-?[0-9][0-9.eE+-]*+)' -%}
    {%- do return('regexp_replace(' ~ text ~ ', ' ~ sql_text(number) ~ ", '$1\"" ~ _number_mark() ~ "$2\"')") -%}
{%- endmacro %}

{% macro unquote_json_numbers(text) -%}
    {#- Removes the marks from a result of exact_record, which is a number or a JSON text with numbers. -#}
    regexp_replace({{ text }}, '"?{{ _number_mark() }}(-?[0-9][0-9.eE+-]*+)"?', '$1')
{%- endmacro %}

{% macro has_numbers_to_quote(text) -%}
    {#- SQL: whether a JSON text has a number that Spark would reformat, and does not already contain the mark. -#}
    {%- do return('(' ~ has_fraction(text) ~ ' and not (' ~ has_number_mark(text, 'lower(' ~ text ~ ')') ~ '))') -%}
{%- endmacro %}

{% macro has_fraction(text) -%}
    {#- SQL: whether a JSON text has a number with a fraction or an exponent. A colon between digits belongs to a time. -#}
    {%- do return(text ~ " rlike '[:\\\\[,](?<![0-9]:)\\\\s*+-?+(?:0|[1-9][0-9]*+)[.eE]'") -%}
{%- endmacro %}

{% macro has_number_mark(text, lower) -%}
    {#- SQL over a JSON text and its lowercase form: whether it already contains the mark, which `unquote_json_numbers` would remove. -#}
    {%- do return('contains(' ~ text ~ ", '" ~ _number_mark() ~ "') or contains(" ~ lower ~ ", '\\\\ue0f1')") -%}
{%- endmacro %}

{% macro _number_mark() -%}
    {#- The mark before a number that was turned into a string. It is a Unicode private-use character. -#}
    {%- do return('\ue0f1') -%}
{%- endmacro %}
