{% macro life_in_rows(life) -%}
    {#-
        SQL for `life` as an array of rows of the same type, each with at most 1,000 references and answers. Spark keeps several
        copies of a row in memory, and one row for a long convoy does not fit. The first row has the other fields. It is built outside
        `transform`, which would copy them.
    -#}
    {%- set per_row = 1000 -%}
    concat(
        array({% call updated(life, box_types().life) %}
            slice({{ life }}.refs, 1, {{ per_row }}) as refs, slice({{ life }}.answers, 1, {{ per_row }}) as answers
        {% endcall %}),
        transform(
            array_remove(sequence(1, greatest(size({{ life }}.refs), size({{ life }}.answers), 1), {{ per_row }}), 1),
            nth -> {% call box_struct('life') %}
                slice({{ life }}.refs, nth, {{ per_row }}) as refs, slice({{ life }}.answers, nth, {{ per_row }}) as answers
            {% endcall %}
        )
    )
{%- endmacro %}
