{% macro new_ingest() -%}
    {#-
        The ingest of this run, computed once when the arrivals compile: {number, files, fields, has_table, clock_us}. The decoder is
        checked here against the fields of the landed data, before anything is written. An empty lake has no fields to check against.
    -#}
    {%- do compile_if_worthwhile(0) -%}
    {%- set landing = settings().landing -%}
    {%- set existing = load_relation(this) if execute else none -%}
    {#-
        Get the number before listing the new files. If another run loads them in between, both runs then have the same number and conflict.
    -#}
    {%- set newest = newest_group(existing, 'ingest_batch') -%}
    {%- if landing.format == 'kafka' -%}
        {%- set files = new_kafka_ranges(existing, landing) -%}
    {%- elif landing.format == 'table' -%}
        {%- set files = new_table_ranges(existing, landing, (newest or 0) + 1) -%}
    {%- else -%}
        {%- set files = new_landing_files(existing, landing, 'unix_micros(file_modified_at)') -%}
    {%- endif -%}
    {%- set clock_us = ingest_clock() if files else 0 -%}
    {%- if landing.format not in ['kafka', 'table'] -%}
        {%- set files = with_readability(landing, with_plans(landing, files, existing, clock_us)) -%}
        {%- do expect_records(landing, files, (newest or 0) + 1) -%}
        {%- do mark_untimed_files(landing, files) -%}
    {%- endif -%}
    {%- if files and landing.format != 'table' -%}
        {%- do say(
            '{:,} {} to load, {:,} bytes'.format(
                files | length, 'partitions' if landing.format == 'kafka' else 'files', files | map(attribute='size') | map('int') | sum
            )
        ) -%}
    {%- endif -%}
    {%- do compile_if_worthwhile(record_estimate(files)) -%}
    {%- set fields = ingested_fields(existing, newest) -%}
    {#- A known field keeps its type, so records are inspected only for unknown fields. -#}
    {#- A record may have a field of its own with the name of a stored time. -#}
    {%- set times = wanted_names() | select('in', stored_times()) | reject('in', fields) | list if files else [] -%}
    {%- set may_be_bytes = landing.format == 'avro' and wanted_names() and not fields -%}
    {%- if files and landing.schema is none and (
        times or may_be_bytes or columns_problem(addressed_fields(record_fields(fields)), record_fields(fields)) is not none
    ) -%}
        {%- set fields = inferred_fields(landing, files, fields) -%}
        {%- for name in times -%}{%- do fields.setdefault(name, 'timestamp') -%}{%- endfor -%}
    {%- endif -%}
    {%- set number = (newest or 0) + 1 -%}
    {%- if execute and (files or number > 1 or not settings().columns) -%}
        {%- do check_columns(record_fields(fields)) -%}
    {%- endif -%}
    {%- do graph.update({
        '_resequencer_ingest': {'number': number if files else newest, 'has_files': files | length > 0, 'fields': fromjson(fields | tojson)}
    }) if execute -%}
    {%- do return({'number': number, 'files': files, 'fields': fields, 'has_table': existing is not none, 'clock_us': clock_us}) -%}
{%- endmacro %}
