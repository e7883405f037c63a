{% macro record_texts(landing, files) -%}
    {#- The records as a query of `value`, a JSON text each. -#}
    {%- do return('select coalesce(record_json, raw_record) as value from (' ~ landing_records(landing, files) ~ ') where is_readable') -%}
{%- endmacro %}
