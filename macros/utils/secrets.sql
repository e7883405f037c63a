{% macro run_unlogged(statement) -%}
    {#-
        Runs a statement that holds a secret. dbt logs every statement, but no bound value. Adapters quote a value in different ways, which
        agree on hexadecimal digits. A Thrift server masks those digits, and the escapes of option_literal, for the rest of the session.
    -#}
    {%- set name, ours = 'spark.sql.redaction.string.regex', 'unhex..[0-9a-f]{100,}+|(?:\\x5cu[0-9a-f]{4})++' -%}
    {%- set theirs = run_query('set ' ~ name).rows[0][1].replace('<undefined>', '') -%}
    {%- do run_query('set ' ~ name ~ '=' ~ [theirs, ours] | select | join('|')) if ours not in theirs -%}
    {%- do adapter.add_query('execute immediate cast(unhex(%s) as string)', auto_begin=false, bindings=[statement.encode().hex()]) -%}
{%- endmacro %}

{% macro has_secret_name(options) -%}
    {#- Whether one of these option names is that of a password, key or token. -#}
    {%- set pattern = '(?im)jaas|passw|secret|token|credential|user.info|[.](key|sas)([.]|$)' -%}
    {%- do return(modules.re.search(pattern, options | join('\n')) is not none) -%}
{%- endmacro %}

{% macro option_literal(input, name, value) -%}
    {#-
        The value of a file option as a SQL literal, for a query that dbt logs. A secret is stored in the session instead, and the literal
        is a variable that Spark replaces. Spark would mask the variable if its name or its unescaped value looked secret.
    -#}
    {%- if not execute or not has_secret_name([name]) -%}
        {%- do return(sql_text(value)) -%}
    {%- endif -%}
    {%- set variable = 'resequencer.option.of' ~ local_md5(input.setting ~ name) -%}
    {%- do run_unlogged('set ' ~ variable ~ '=' ~ modules.re.sub('(.{4})', '\\\\u\\1', (value | string).encode('utf-16-be').hex())) -%}
    {%- do return("'${" ~ variable ~ "}'") -%}
{%- endmacro %}
