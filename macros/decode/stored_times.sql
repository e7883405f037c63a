{% macro stored_times() -%}
    {#- The times that are stored with each record: {name in expressions: column}. A field of the record with that name goes first. -#}
    {%- do return({'_file_modified_at': '_raw_modified_at', '_ingested_at': '_raw_ingested_at'}) -%}
{%- endmacro %}
