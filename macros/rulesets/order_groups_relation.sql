{% macro order_groups_relation(rulesets=none) -%}
    {#-
        The order groups as a relation, with the fields of order_group_rows. Each row is written as JSON: Spark takes seconds
        to parse a hundred rows of fifty literals, and many steps and views read them.
    -#}
    {%- set schema = order_group_types(order_groups(rulesets)).items() | map('join', ' ') | join(', ') -%}
    select parsed.fields.* from (
        select from_json(written.json, '{{ schema }}') as fields from values
        {%- for row in order_group_rows(rulesets) %}
        ({{ sql_text(tojson(dict(row.items() | rejectattr(1, 'none')))) }}){{ ',' if not loop.last }}
        {%- endfor %}
        as written (json)
    ) as parsed
{%- endmacro %}
