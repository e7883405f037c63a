{% macro substitution_expression(expression, substitution, on_exit=false) -%}
    {#-
        A text with a substitution applied, as SQL; null where the text is. A group that is repeated can exceed Java's stack, which no `try`
        catches, and `on_exit` no run is there to set the record aside. Called by reflection, the same substitution raises what can be
        caught.
    -#}
    {%- if substitution is none -%}
        {%- do return(expression) -%}
    {%- endif -%}
    {%- set how = sql_text(substitution.pattern) ~ ', ' ~ sql_text(substitution.replacement) -%}
    {%- set unescaped = modules.re.sub('\\\\.', '_', substitution.pattern) -%}
    {%- if on_exit and modules.re.search('\\)(?:[*+]|\\{\\d+,\\d*\\})(?!\\+)', unescaped) -%}
        {#- Of null it would make the text null. -#}
        {%- do return(
            'transform(array(' ~ expression
            ~ "), _text -> case when _text is not null then reflect('org.apache.commons.lang3.RegExUtils', 'replaceAll', _text, " ~ how
            ~ ') end)[0]'
        ) -%}
    {%- endif -%}
    {%- do return('regexp_replace(' ~ expression ~ ', ' ~ how ~ ')') -%}
{%- endmacro %}
