{% macro lacks_cursor(cursor, fields) -%}
    {#-
        Whether a table row has no usable cursor: null, or a time that cursor_as_bigint cannot convert. It compares with constants, so that
        Spark skips files without such rows.
    -#}
    {%- set type = fields.get(cursor) -%}
    {{ cursor }} is null
    {%- if type in ['timestamp', 'timestamp_ntz'] %} or {{ cursor }} < {{ literal_of_cursor(-62135596800000000, type) }}
        or {{ cursor }} > {{ literal_of_cursor(253402300799999999, type) }}
    {%- endif -%}
{%- endmacro %}
