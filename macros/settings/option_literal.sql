{% macro option_literal(landing, name, value) -%}
    {#-
        The value of a reader's option as a SQL literal. dbt logs every statement, so a secret is stored in the session instead, and the
        literal is a variable that Spark replaces.
    -#}
    {%- if not execute or not modules.re.search('(?i)jaas|passw|secret|token|credential|user.info|[.](key|sas)([.]|$)', name) -%}
        {%- do return(sql_text(value)) -%}
    {%- endif -%}
    {%- set variable = 'resequencer.secret.of' ~ local_md5(landing.setting ~ name) -%}
    {%- set escaped = modules.re.sub('(.{4})', '\\\\u\\1', (value | string).encode('utf-16-be').hex()) -%}
    {%- do _redact_on_server() -%}
    {#- dbt does not log a bound value. Adapters quote one in different ways, which agree on hexadecimal digits. -#}
    {%- do adapter.add_query(
        'execute immediate cast(unhex(%s) as string)', auto_begin=false, bindings=[('set ' ~ variable ~ '=' ~ escaped).encode().hex()]
    ) -%}
    {%- do return("'${" ~ variable ~ "}'") -%}
{%- endmacro %}

{% macro _redact_on_server() -%}
    {#- Makes a Thrift server mask both forms of a secret in its log, for the rest of the session. -#}
    {%- set name, ours = 'spark.sql.redaction.string.regex', 'unhex..[0-9a-f]{100,}+|(?:\\x5cu[0-9a-f]{4})++' -%}
    {%- set theirs = run_query('set ' ~ name).rows[0][1].replace('<undefined>', '') -%}
    {%- do run_query('set ' ~ name ~ '=' ~ [theirs, ours] | select | join('|')) if ours not in theirs -%}
{%- endmacro %}
