{% macro updated(of, fields, changes=none) -%}
    {#-
        A copy of the struct `of` with some of its `fields` changed. Spark SQL has no function for this. Write the changes as a select
        list, in the body of a call block:

            state.attempt + 1 as attempt,
            true as is_open

        Every expression reads the old values. In a model, sqlfluff cannot follow a call block inside another call or set block.
        There, put the select list into a set block and pass it as `changes`.
    -#}
    {{- row_with(of, fields, **fields_of_select(caller() if changes is none else changes, fields)) -}}
{%- endmacro %}
