{% macro predicate_holds(predicate, properties, numbers) -%}
    {#-
        SQL, never null: whether a message with these properties (a map) meets a predicate (row `predicate` of box_types, after
        read_operands). `numbers` are its numeric properties (numbers_of). It is evaluated only for a message's candidates, because Spark
        interprets it.
    -#}
    {%- set value, operator = properties ~ '[' ~ predicate ~ '.property]', predicate ~ '.operator' -%}
    {%- set sign = sign_of_operand(value, 'operand', operator, numbers ~ '[' ~ predicate ~ '.property]') -%}
    coalesce(case
        when {{ operator }} = 'exists' then ({{ value }} is not null) = get({{ predicate }}.operands, 0).boolean
        else ({{ operator }} in ('ne', 'not_in')) <> exists({{ predicate }}.operands, operand -> array_contains(
            case {{ operator }}
                when 'ge' then array(0, 1) when 'lt' then array(-1) when 'gt' then array(1) when 'le' then array(-1, 0) else array(0)
            end,
            {{ sign }}
        ))
    end, false)
{%- endmacro %}
