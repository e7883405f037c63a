{% macro raises(expression, or_gives=false) -%}
    {#-
        Whether Spark raises over an expression of text, as SQL: `try_add` is null then, and else never. The length, because Spark
        need not compute what can be no null to say whether it is null. `or_gives`: or whether it gives a text that is not empty.
    -#}
    {%- do return(
        "(try_add(date'1970-01-01', coalesce(length(" ~ expression ~ "), 0)) "
        ~ ("is distinct from date'1970-01-01')" if or_gives else 'is null)')
    ) -%}
{%- endmacro %}
