{% macro with_value(name, value, result) -%}
    {#- SQL for `result` with `name` bound to `value`. The value is computed once, however often the result uses it. -#}
    {#- Spark refuses a subquery within a function that has a lambda. -#}
    {%- if modules.re.search('(?i)[(]\\s*(select|with)\\b', value) -%}
        {%- do return('(' ~ modules.re.split('(?<![\\w.])' ~ name ~ '\\b', result) | join('(' ~ value ~ ')') ~ ')') -%}
    {%- endif -%}
    {%- do return('transform(array(' ~ value ~ '), ' ~ name ~ ' -> ' ~ result ~ ')[0]') -%}
{%- endmacro %}

{% macro with_large_value(name, value, result) -%}
    {#-
        Like with_value, but without copying the result. Spark makes a deep copy of what `transform` or a step of `aggregate` returns.
        It copies neither the start value of `aggregate` nor the result of its last lambda.
    -#}
    aggregate(array(), {{ value }}, ({{ name }}, unused) -> {{ name }}, {{ name }} -> {{ result }})
{%- endmacro %}
