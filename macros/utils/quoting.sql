{% macro sql_texts(values) -%}
    {#- Texts as a list of SQL literals in parentheses, for `in`. -#}
    {%- do return('(' ~ text_literals(values) ~ ')') -%}
{%- endmacro %}

{% macro string_literal_pattern() -%}
    {#- A Python regular expression for a Spark SQL string literal: 'it\'s', "so", r'raw\'. -#}
    {%- do return("(?<!\\w)[rR](?:'[^']*'|\"[^\"]*\")|'(?:[^'\\\\]|\\\\.)*'|\"(?:[^\"\\\\]|\\\\.)*\"") -%}
{%- endmacro %}

{% macro identifier_pattern() -%}
    {#- The pattern of a name in Spark SQL, quoted or not. -#}
    {%- do return('(?:`(?:[^`]|``)+`|[A-Za-z_]\\w*)') -%}
{%- endmacro %}

{% macro without_comments(expression) -%}
    {#- Removes the comments from a Spark SQL expression, because their quotes, commas and brackets would confuse parsing. -#}
    {%- set kept = [] -%}
    {%- for token in modules.re.findall(
        '(?s)' ~ string_literal_pattern() ~ '|`(?:[^`]|``)*`|--[^\n]*|/\\*.*?\\*/|[^\'"`/\\-rR]+|.', expression | string
    ) -%}
        {%- do kept.append(' ' if token.startswith(('--', '/*')) else token) -%}
    {%- endfor -%}
    {%- do return(kept | join) -%}
{%- endmacro %}

{% macro decoded_path(path) -%}
    {#- SQL that undoes the percent encoding of a path, as Spark reports it. A plus stays a plus. -#}
    coalesce(try_url_decode(replace({{ path }}, '+', '%2B')), {{ path }})
{%- endmacro %}
