{% macro columnar_records(landing, files, with_values=false) -%}
    {#-
        The rows of Parquet or Avro files, with one reader per group (columnar_groups). A broken file gives the rows before the fault, or
        none if its footer is missing. A time outside Spark's range is read as the number in the file.
    -#}
    {%- set readers, no_values = [], 'cast(null as array<struct<key: string, value: string>>)' -%}
    {%- for group in columnar_groups(files | rejectattr('out_of_range', 'defined') | list) -%}
        {%- if group[0].reader == 'python' -%}
            {%- do readers.append({'view': group[0].view, 'files': group}) -%}
        {%- elif group[0].is_readable or landing_view(landing.format, landing, group) is not none -%}
            {%- set relation = landing_relation(landing.format, landing, group) -%}
            {%- set texts = record_values(relation, group) if with_values and group[0].is_readable else none -%}
            {%- do readers.append({'relation': relation, 'files': group, 'fields': '*', 'texts': texts}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- for file in files | selectattr('out_of_range', 'defined') -%}
        {%- do readers.append({'relation': file.out_of_range.table, 'files': [file], 'fields': file.out_of_range.fields}) -%}
    {%- endfor -%}
    {%- set records -%}
    {%- for reader in readers %}
    {%- if reader.view %}
    select file_path, place, {{ as_json('record') }} as raw_record, cast(null as string) as record_json, {{ no_values }} as record_values
    from {{ reader.view }}
    where file_path in ({{ file_paths(reader.files) }})
    {%- else %}
    select
        _metadata.file_path as file_path,
        {{ '_metadata.row_index' if landing.format == 'parquet' else place_in_file() }} as place,
        {{ as_json('struct(' ~ reader.fields ~ ')') }} as raw_record,
        cast(null as string) as record_json,
        {{ reader.texts or no_values }} as record_values
    from {{ reader.relation }}
    where _metadata.file_path in ({{ file_paths(reader.files) }})
    {%- endif %}
    {{ 'union all' if not loop.last }}
    {%- endfor -%}
    {%- endset -%}
    {{- _with_partition_fields(records, files) if readers else 'select *, ' ~ no_values ~ ' as record_values from (' ~ no_records() ~ ')' -}}
{%- endmacro %}
