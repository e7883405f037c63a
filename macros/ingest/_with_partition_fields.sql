{% macro _with_partition_fields(records, files) -%}
    {#-
        A query of Parquet records, with a text field for each partition folder (day=2026-01-01) that their file lies in.
        A value that the record has of its own is kept. Spark's partition discovery is not used: it infers names and types from
        all files that are read together.
    -#}
    {%- set rows = [] -%}
    {%- for file in files -%}
        {%- set fields = [] -%}
        {%- for name, value in file.partitions.items() if value is not none -%}
            {%- do fields.append(sql_text(name) ~ ', ' ~ sql_text(value)) -%}
        {%- endfor -%}
        {%- do rows.append('(' ~ sql_text(file.path) ~ ', map(' ~ fields | join(', ') ~ '))') if fields -%}
    {%- endfor -%}
    {%- if not rows -%}
        {{- return(records) -}}
    {%- endif -%}
    select
        file_path,
        place,
        case
            when added is null or added = '{}' then raw_record
            when raw_record = '{}' then added
            else concat(left(raw_record, length(raw_record) - 1), ',', substr(added, 2))
        end as raw_record,
        record_json,
        record_values
    from (
        select
            records.*,
            to_json(map_filter(folders.fields, (name, text) -> not (
                -- Only a record that mentions the name is parsed.
                contains(lower(records.raw_record), lower(name) || '":')
                and exists(json_object_keys(records.raw_record), own -> lower(own) = lower(name))
            ))) as added
        from ({{ records }}) as records
        left join values {{ rows | join(', ') }} as folders (file_path, fields) on records.file_path = folders.file_path
    )
{%- endmacro %}
