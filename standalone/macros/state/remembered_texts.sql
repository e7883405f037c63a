{#-
    Up to release 0.9.0, a state table has ordered text byte by byte, and has remembered it as it was.
    The hash of its arguments has changed, so its next run reads the whole input, and orders each of those keys again.
    Other keys keep their texts until they change.
-#}

{% macro remembered_texts(feed, sql, table) -%}
    {#- A query for one remembered `_text` per row. -#}
    {%- set name = feed.order_values[sql].split('.') | last -%}
    {%- set has_memory = '_remembered' in resequencer.types_of_columns(table) -%}
    select regexp_extract({{ '_remembered' if has_memory else "''" }}, '"{{ name }}":"([^"]*)', 1) as _text from {{ table }}
{%- endmacro %}

{% macro keep_order_of_bytes(sql) -%}
    {%- do resequencer.warn_of_input(
        resequencer.unordered_text_error(sql) ~ ' Both need a full refresh. Until then, this table is ordered byte by byte.'
    ) if resequencer.is_building() -%}
    {%- do return('') -%}
{%- endmacro %}

{% macro with_sortable_texts(json, feed, runs) -%}
    {#- SQL for stored JSON in which each order value is sortable. A text without a sure order stays as it is. -#}
    {%- set converted = [json] -%}
    {%- for sql, kind in feed.text_kinds.items() if kind and runs | rejectattr('text_kinds') | list -%}
        {%- set starts = '(?<="(?:place|log|position)":[{][^{}]{0,500}"' ~ feed.order_values[sql].split('.') | last ~ '":")(?!#)' -%}
        {%- set text = resequencer.with_value('_text', "substring_index(_piece, '\"', 1)", resequencer.sortable_text(kind)) -%}
        {%- set piece -%}
            if(_at = 0, _piece, nvl({{ text }} || substr(_piece, instr(_piece, '"')), _piece))
        {%- endset -%}
        {%- set pieces = 'split(' ~ converted[-1] ~ ", '" ~ starts ~ "')" -%}
        {%- do converted.append('array_join(transform(' ~ pieces ~ ', (_piece, _at) -> ' ~ piece ~ "), '')") -%}
    {%- endfor -%}
    {%- do return(converted[-1]) -%}
{%- endmacro %}
