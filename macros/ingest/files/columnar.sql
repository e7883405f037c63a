{% macro columnar_records(landing, files, with_values=false) -%}
    {#-
        The rows of Parquet or Avro files, with one reader per group (columnar_groups). A broken file gives the rows
        before the fault, or none if its footer is missing. A time outside Spark's range is read as the number in the
        file.
    -#}
    {%- set readers = _columnar_readers(landing, files, with_values) -%}
    {%- set no_values = 'cast(null as array<struct<key: string, value: string>>)' -%}

    {%- set records -%}
        {%- for reader in readers %}
        {%- if reader.view %}
        select
            file_path,
            place,
            {{ as_json('record') }} as raw_record,
            cast(null as string) as record_json,
            {{ no_values }} as record_values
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

    {%- if readers -%}
        {{ _with_partition_fields(records, files) }}
    {%- else -%}
        select *, {{ no_values }} as record_values from ({{ no_records() }})
    {%- endif -%}
{%- endmacro %}

{% macro _columnar_readers(landing, files, with_values) -%}
    {#- How each group of files is read: {files, view} for Python, and {files, relation, fields, texts} for SQL. -#}
    {%- set readers = [] -%}
    {%- for group in columnar_groups(files | rejectattr('out_of_range', 'defined') | list) -%}
        {%- if group[0].reader == 'python' -%}
            {%- do readers.append({'view': group[0].view, 'files': group}) -%}
        {%- elif group[0].is_readable or create_landing_view(landing.format, landing, group) is not none -%}
            {%- set relation = landing_relation(landing.format, landing, group) -%}
            {%- set texts = _record_values(relation, group) if with_values and group[0].is_readable else none -%}
            {%- do readers.append({'relation': relation, 'files': group, 'fields': '*', 'texts': texts}) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- for file in files | selectattr('out_of_range', 'defined') -%}
        {%- set plan = file.out_of_range -%}
        {%- do readers.append({'relation': plan.table, 'files': [file], 'fields': plan.fields}) -%}
    {%- endfor -%}
    {%- do return(readers) -%}
{%- endmacro %}

{% macro columnar_groups(files) -%}
    {#-
        Groups Parquet or Avro files into lists that Spark reads together. All files form one group unless reading them
        failed (flag_corrupt_files). Then they are grouped by their columns, up to the number that _landing_reader can
        name, beyond which Spark would list the whole folder. A faulty file is read alone. Files that Python reads are
        grouped by their view.
    -#}
    {%- set groups, alike, by_view = [], {}, {} -%}
    {%- for file in files if file.reader != 'nobody' -%}
        {%- if file.reader == 'python' -%}
            {%- do by_view.setdefault(file.view, []).append(file) -%}
        {%- elif file.is_readable and file.out_of_range is not defined -%}
            {%- do alike.setdefault(tojson(file.columns | default(none)), []).append(file) -%}
        {%- else -%}
            {%- do groups.append([file]) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- for columns, together in alike.items() -%}
        {%- if columns == 'null' -%}
            {%- do groups.append(together) -%}
        {%- else -%}
            {%- do groups.extend(together | batch(100 if together[0].place.may_glob else 1) | list) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(groups + by_view.values() | list) -%}
{%- endmacro %}

{% macro _record_values(relation, files) -%}
    {#-
        SQL for the columns of Parquet files that the decoder reads, as names and texts. The decoder then need not parse
        raw_record. None if only the JSON gives the right texts, or if the files are too small to repay the query for
        their columns.
    -#}
    {%- if computed_columns() or files | map(attribute='size') | map('int') | sum < 2 ** 22 -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- set types = _parquet_column_types(relation, files) -%}
    {%- set time_format = "yyyy-MM-dd'T'HH:mm:ss.SSSSSS" -%}
    array(
        {%- for name in parsed_field_names({}) %}
        {%- set column, type = quoted_name(name), types.get(name | lower, 'absent') %}
        struct(
            {{ sql_text(name) }} as key,
            {% if type == 'absent' -%}
                cast(null as string)
            {%- elif type == 'string' -%}
                make_valid_utf8({{ column }})
            {%- elif type in ['tinyint', 'smallint', 'int', 'bigint', 'boolean'] -%}
                cast({{ column }} as string)
            {%- elif type == 'map<string,string>' -%}
                {{ as_json(column) }}
            {%- elif type in ['timestamp', 'timestamp_ntz'] and spark_conf('spark.sql.session.timeZone') == 'UTC' -%}
                date_format({{ column }}, {{ sql_text(time_format ~ ('XXX' if type == 'timestamp' else '')) }})
            {%- else -%}
                {%- do return(none) -%}
            {%- endif %} as value
        ){{ ',' if not loop.last }}
        {%- endfor %}
    )
{%- endmacro %}

{% macro _parquet_column_types(relation, files) -%}
    {#- The columns of Parquet files: {lowercase name: type}. A partition folder has the type `folder`. -#}
    {%- set query -%}
        describe query select * from {{ relation }}
    {%- endset -%}
    {%- set types = {} -%}
    {%- for column in run_query(query).rows -%}
        {%- do types.update({column[0] | lower: column[1]}) -%}
    {%- endfor -%}

    {%- for file in files -%}
        {%- do types.update(dict.fromkeys(file.partitions | map('lower'), 'folder')) -%}
    {%- endfor -%}
    {%- do return(types) -%}
{%- endmacro %}

{% macro _with_partition_fields(records, files) -%}
    {#-
        A query of Parquet records, with a text field for each partition folder (day=2026-01-01) that their file lies
        in. A value that the record has of its own is kept. Spark's partition discovery is not used: it infers names and
        types from all files that are read together.
    -#}
    {%- set rows = [] -%}
    {%- for file in files -%}
        {%- set fields = [] -%}
        {%- for name, value in file.partitions.items() if value is not none -%}
            {%- do fields.append(sql_text(name) ~ ', ' ~ sql_text(value)) -%}
        {%- endfor -%}
        {%- do rows.append((file.path, fields)) if fields -%}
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
        left join values
            {%- for path, fields in rows %}
            ({{ sql_text(path) }}, map({{ fields | join(', ') }})){{ ',' if not loop.last }}
            {%- endfor %}
            as folders (file_path, fields)
            on records.file_path = folders.file_path
    )
{%- endmacro %}
