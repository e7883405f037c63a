{% macro record_hash() -%}
    {#- By what a record that is set aside is known, as SQL of a number: its file (or cursor) and its text. -#}
    {%- do return('xxhash64(intake, raw_record)') -%}
{%- endmacro %}
