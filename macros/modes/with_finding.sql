{% macro with_finding(findings, message, ready_moment='null', reason='null', settles='0', was_held='false') -%}
    {#- In the fold of int_resequencer__links_folded: its findings, with one more about a message (row finding), as SQL. -#}
    array_append(
        {{ findings }},
        cast(
            struct(
                {{ message }}.arrival_moment, {{ ready_moment }}, {{ reason }}, {{ settles }}, {{ was_held }}
            ) as {{ row_type('finding') }}
        )
    )
{%- endmacro %}
