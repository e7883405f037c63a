{% macro typed_object(text, type) -%}
    {#-
        Converts the text of an object or list to the type that it has in expressions. Spark parses it in one step. Values that this would
        change or miss (needs_exact_reading) are read again by name: a number with a fraction or an exponent, which may be whole, and a name
        that differs only in case.
    -#}
    {%- set as_read = ', ' ~ sql_text('v ' ~ type) ~ ', ' ~ json_options() ~ ').v' -%}
    {%- set conditions = [has_fraction('_read.text')] if modules.re.search('int|string', type) else [] -%}
    {%- do conditions.extend(missed_names('_read.value', type)) -%}
    {#- With very many fields, the SQL would be too long to be worth it. -#}
    {%- if not conditions or type.count(':') > 300 -%}
        {%- do return("from_json(concat('{\"v\":', " ~ text ~ ", '}')" ~ as_read) -%}
    {%- endif -%}
    transform(
        transform(array({{ text }}),
            _text -> named_struct('text', _text, 'lower', lower(_text), 'value', from_json(concat('{"v":', _text, '}'){{ as_read }})),
        _read -> case
            when ({{ conditions | join(' or ') }}) and not ({{ has_mark('_read.text', '_read.lower') }})
                then {{ object_by_names(marked('_read.text'), type) }}
            else _read.value
        end
    )[0]
{%- endmacro %}
