{% macro reader_settings(landing) -%}
    {#- The settings of the Python readers (python/resequencer/reading/model.py). -#}
    {%- set options = lower_options(landing) -%}
    {%- if landing.format == 'parquet' -%}
        {%- do options.update({'nanosaslong': session_setting('spark.sql.legacy.parquet.nanosAsLong') or 'false'}) -%}
    {%- endif -%}
    {%- if landing.setting == 'resequencer__landing' -%}
        {%- set unmapped = canonical_columns() | reject('in', settings().columns) | list -%}
        {%- set mapped = wanted_names() + (['_raw'] if modules.re.search('\\b_raw\\b', settings().columns.values() | join(' ')) else []) -%}
    {%- else -%}
        {%- set unmapped, mapped = row_fields()[input_row()] | map('replace', '`', '') | list, [] -%}
    {%- endif -%}
    {%- do return({
        'format': landing.format, 'options': options, 'unmapped': unmapped, 'mapped': mapped,
        'declared': schema_fields(landing.schema) | list if landing.schema is not none else [],
        'splits': landing.records is not none, 'max_record_size': landing.max_record_size, 'follows': not landing.read_once,
    }) -%}
{%- endmacro %}
