{% macro _passthrough_value(column, texts) -%}
    {%- set text = texts ~ '[' ~ sql_text(column.name) ~ ']' -%}
    {%- if column.transform_sql -%}
        {#- The lambdas give the text two names: that of the field, and the alias. -#}
        {%- set name, alias = quoted_name(column.path[-1]), quoted_name(column.alias) -%}
        {%- set result = _text_of_value('(' ~ without_comments(column.transform_sql) ~ ')') -%}
        {%- set by_alias = 'transform(array(' ~ name ~ '), ' ~ alias ~ ' -> ' ~ result ~ ')[0]' -%}
        {%- set text = 'transform(array(' ~ text ~ '), ' ~ name ~ ' -> ' ~ (result if name == alias else by_alias) ~ ')[0]' -%}
    {%- endif -%}
    {%- if column.type in ['tinyint', 'smallint', 'int', 'bigint'] -%}
        try_cast(transform(array({{ text }}), _given -> {{ as_integer('_given') }})[0] as {{ column.type }})
    {%- elif column.type == 'timestamp' -%}
        transform(array({{ text }}), _given -> {{ as_utc_timestamp('_given') }})[0]
    {%- elif column.type == 'binary' -%}
        try_to_binary({{ text }}, 'base64')
    {%- elif '<' in column.type -%}
        from_json({{ text }}, {{ sql_text(column.type) }}, map('timeZone', 'UTC'))
    {%- else -%}
        try_cast({{ text }} as {{ column.type }})
    {%- endif -%}
{%- endmacro %}
