{% macro printable(text) -%}
    {#- A text with its control characters escaped, so that no message can drive the terminal. -#}
    {%- set parts = [] -%}
    {%- for part in modules.re.split('([\\x00-\\x1f\\x7f-\\x9f\\u2028\\u2029])', text | string) -%}
        {%- do parts.append(part if loop.index is odd else part.encode('unicode_escape').decode()) -%}
    {%- endfor -%}
    {%- do return(parts | join) -%}
{%- endmacro %}
