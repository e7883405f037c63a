{% macro filed_by(predicates) -%}
    {#-
        SQL for the index keys of a predicate group: a list of struct(operator, property, type, keys). These are all its equalities, or else
        its shortest list of values, or else the pieces that a numeric interval touches (_filed_by_interval). A group with none of these has
        an empty list, and is evaluated for every message.
    -#}
    {%- set keys -%} array_distinct(transform(p.operands, o -> {{ lookup_text('o.type', 'o.value') }})) {%- endset -%}
    coalesce(
        nullif(array_sort(transform(
            filter({{ predicates }}, p -> p.operator = 'eq' and not p.ignore_case),
            p -> named_struct('operator', p.operator, 'property', p.property, 'type', p.operands[0].type, 'keys', {{ keys }})
        )), array()),
        nullif(transform(
            slice(array_sort(transform(
                filter({{ predicates }}, p -> p.operator = 'in' and not p.ignore_case),
                p -> named_struct('length', size(p.operands), 'operator', p.operator, 'property', p.property, 'type', p.operands[0].type,
                    'keys', {{ keys }})
            )), 1, 1), p -> struct(p.operator, p.property, p.type, p.keys)
        ), array()),
        {{ _filed_by_interval(predicates) }}
    )
{%- endmacro %}
