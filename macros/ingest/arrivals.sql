{% macro plan_ingest() -%}
    {#-
        The ingest of this run, computed once when the arrivals compile: {number, files, fields, clock_us}. The decoder
        is checked here against the fields of the landed data, before anything is written. An empty lake has no fields
        to check against.
    -#}
    {%- do tune_spark_for_rows(0) -%}
    {%- set landing = settings().landing -%}
    {%- set existing = load_relation(this) if execute else none -%}

    {#-
        Get the number before listing the new files. If another run loads them in between, both runs then have the same
        number and conflict.
    -#}
    {%- set newest = max_partition_value(existing, 'ingest_batch') -%}
    {%- set number = (newest or 0) + 1 -%}

    {%- set load = _plan_source_load(landing, existing, number) -%}
    {%- set files = load.files -%}
    {%- if files and load.unit -%}
        {%- set bytes = files | map(attribute='size') | map('int') | sum -%}
        {%- do log_progress('{:,} {} to load, {:,} bytes'.format(files | length, load.unit, bytes)) -%}
    {%- endif -%}
    {%- do tune_spark_for_rows(record_estimate(files)) -%}

    {%- set known = _ingested_fields(existing, newest) -%}
    {%- set fields = _fields_with_new_records(landing, files, known, is_first=newest is none) if files else known -%}
    {%- if execute and (files or number > 1 or not settings().columns) -%}
        {%- do _check_fields(landing, files, record_fields(fields)) -%}
    {%- endif -%}

    {%- if execute -%}
        {%- do run_cache().update(ingest={
            'number': number if files else newest,
            'has_files': files | length > 0,
            'fields': fromjson(fields | tojson),
        }) -%}
    {%- endif -%}
    {%- do return({'number': number, 'files': files, 'fields': fields, 'clock_us': load.clock_us}) -%}
{%- endmacro %}

{% macro _plan_source_load(landing, existing, number) -%}
    {#-
        Finds the new data in each kind of source.
          files     the new files, or the new ranges or commits in the same form
          unit      their name in the progress line; none if no line is logged
          clock_us  the ingest time; 0 if nothing is new
    -#}
    {%- if landing.format == 'kafka' -%}
        {%- set files, unit = new_kafka_ranges(existing, landing), 'partitions' -%}
    {%- elif landing.format == 'delta' -%}
        {%- set files, unit = new_delta_commits(existing, landing, _ingest_clock() if execute), 'commits' -%}
    {%- elif landing.format == 'table' -%}
        {%- set files, unit = new_table_ranges(existing, landing, number), none -%}
    {%- else -%}
        {%- do return(_plan_file_load(landing, existing, number)) -%}
    {%- endif -%}
    {%- do return({'files': files, 'unit': unit, 'clock_us': _ingest_clock() if files else 0}) -%}
{%- endmacro %}

{% macro _plan_file_load(landing, existing, number) -%}
    {#- Lists the new files and chooses their readers. The result has the form of _plan_source_load. -#}
    {%- set listing = new_landing_files(existing, landing, 'unix_micros(file_modified_at)') -%}
    {%- set clock_us = _ingest_clock() if listing else 0 -%}

    {%- set files = flag_corrupt_files(landing, choose_file_readers(landing, listing, existing, clock_us)) -%}
    {%- do remember_new_files(landing, files, number) -%}
    {%- do mark_untimed_files(landing, files) -%}
    {%- do return({'files': files, 'unit': 'files', 'clock_us': clock_us}) -%}
{%- endmacro %}

{% macro _fields_with_new_records(landing, files, known, is_first) -%}
    {#- The `known` fields, and those that the new records add: {name: type}. -#}
    {#- A record may have a field of its own with the name of a stored time. -#}
    {%- set times = mapped_field_names() | select('in', stored_time_fields()) | reject('in', known) | list -%}
    {%- set may_be_bytes = landing.format in ['avro', 'parquet']
        and expression_names() | reject('in', known) | map('lower') | select('in', canonical_columns()) | list -%}
    {%- set fields = with_delta_bytes(landing, known, is_first=is_first) if landing.format == 'delta' else known -%}

    {#- A known field keeps its type, so records are inspected only for unknown fields. -#}
    {%- if times or may_be_bytes
        or first_invalid_column(prune_nested_fields(record_fields(fields)), record_fields(fields)) is not none -%}
        {%- set fields = extend_known_fields(landing, files, fields) -%}
        {%- for name in times -%}{%- do fields.setdefault(name, 'timestamp') -%}{%- endfor -%}
    {%- endif -%}
    {%- do return(fields) -%}
{%- endmacro %}

{% macro _check_fields(landing, files, fields) -%}
    {#-
        Checks resequencer__columns against the new records. Only fields in use are inferred, so an error looks up the
        others.
    -#}
    {%- set is_invalid = files and first_invalid_column(resolve_field_types(fields), fields) is not none -%}
    {%- do check_registry_frames(landing, files, fields, is_invalid) if landing.format == 'kafka' -%}

    {%- set needs_names = is_invalid and landing.format not in ['text', 'table'] -%}
    {%- do check_columns(fields, _landed_field_names(landing, files) if needs_names else []) -%}
{%- endmacro %}

{% macro _landed_field_names(landing, files) -%}
    {#- Up to 100 field names from a sample of the new records. Stops the run if none of the sample is readable. -#}
    {%- set query -%}
        select
            to_json(array_distinct(flatten(collect_list(
                json_object_keys(make_valid_utf8(coalesce(record_json, raw_record)))
            )))) as keys,
            if(bool_or(is_readable), null, min(fault)) as fault
        from (select * from ({{ landing_records(landing, files) }}) limit 1000)
    {%- endset -%}

    {%- set keys, fault = run_query(query).rows[0] -%}
    {%- if fault -%}
        {%- do setting_error(
            landing.setting,
            'has no readable record to check resequencer__columns against: ' ~ printable(fault),
            'resolve that first'
        ) -%}
    {%- endif -%}
    {%- do return(fromjson(keys)[:100]) -%}
{%- endmacro %}

{% macro landing_records(landing, files, with_values=false) -%}
    {#-
        The records of the new files. Rows of a table also have a cursor (table_records). `with_values` fills the
        column record_values of Parquet and Avro records (_record_values).
          file_path, place  place ascends along the file
          raw_record        the record's text
          record_json       the record as a JSON object, where raw_record is not that itself
          fault             what a reader has found wrong with it, with the file and the line
          is_readable       false if the fault is certain; else the decoder still tries the record
          line              its line, or null if only counting the records of its file would show it
    -#}
    {%- if landing.format == 'table' -%}
        {{ _records_without_faults(table_records(landing, files)) }}
    {%- elif landing.format == 'kafka' -%}
        select *, fault is null as is_readable, cast(null as bigint) as line
        from ({{ kafka_records(landing, files) }}) as rows_
    {%- elif not files -%}
        {{ _records_without_faults(no_records()) }}
    {%- elif landing.format == 'delta' -%}
        {{ _records_without_faults(delta_records(files)) }}
    {%- elif landing.format in ['parquet', 'avro'] -%}
        {{ _records_without_faults(columnar_records(landing, files, with_values)) }}
    {%- else -%}
        {{ _text_file_records(landing, files) }}
    {%- endif -%}
{%- endmacro %}

{% macro _records_without_faults(records) -%}
    {#- Adds the last columns of landing_records to the query of a reader that reports no faults and no lines. -#}
    select *, cast(null as string) as fault, true as is_readable, cast(null as bigint) as line
    from ({{ records }}) as rows_
{%- endmacro %}

{% macro _text_file_records(landing, files) -%}
    {#- landing_records for JSON, CSV and text files. Each file is read either by SQL or by Python. -#}
    {%- set parts = [] -%}

    {#- SQL cannot tell a truncated file from one whose checksum has failed, so it takes no line of either. -#}
    {%- set by_sql = files | selectattr('reader', 'eq', 'sql') | selectattr('is_readable') | list -%}
    {%- if by_sql and landing.format == 'csv' -%}
        {%- do parts.extend(csv_records(landing, by_sql)) -%}
    {%- elif by_sql -%}
        {%- do parts.append(_one_record_per_line(landing, by_sql)) -%}
    {%- endif -%}

    {%- set by_python = files | selectattr('reader', 'eq', 'python') | list -%}
    {%- if by_python -%}
        {%- set query -%}
            select * from {{ by_python[0].view }} where file_path in ({{ file_paths(by_python) }})
        {%- endset -%}
        {%- do parts.append(query) -%}
    {%- endif -%}

    {%- if not parts -%}
        {%- do return(_records_without_faults(no_records())) -%}
    {%- endif -%}
    {%- do return(_split_records(landing, parts | join('\nunion all\n'))) -%}
{%- endmacro %}

{% macro _one_record_per_line(landing, files) -%}
    {#- A query of the lines that are not blank. In a dump of a topic, the line null is a tombstone. -#}
    {%- set blanks = ' \t' -%}
    {#- Lines cannot be counted once they are split. -#}
    {%- set numbered_files = files | selectattr('plan') | selectattr('plan.state.first_line') | list
        if landing.records is not none else [] -%}

    select
        file_path,
        place,
        value as raw_record,
        cast(null as string) as record_json,
        cast(null as string) as fault,
        true as is_readable,
        {%- if numbered_files %}
        case
            when file_path in ({{ file_paths(numbered_files) }})
                then cast(row_number() over (partition by file_path order by place) as bigint)
        end as line
        {%- else %}
        cast(null as bigint) as line
        {%- endif %}
    from ({{ text_lines(landing, files) }}) as lines
    where trim(both '{{ blanks }}' from value) not in (''{{ ", 'null'" if landing.format == 'json' }})
{%- endmacro %}

{% macro landing_files_relation(files) -%}
    {#-
        The files as a relation: file_number, file_path, file_size (bytes), file_modified_us (since 1970), is_readable,
        and:
          next         where reading continues in a partition of Kafka or of a table
          first_place  above the places of earlier reads of the file, because a message's uid is made of file and place
          is_untimed   its records arrive at its modification time
          read_state   how far it has been read, as JSON
    -#}
    {%- set rows = [] -%}
    {%- for file in files -%}
        {%- do rows.append([
            file.number,
            sql_text(file.path),
            file.size,
            file.modified_us,
            file.is_readable | lower,
            'null' if file.next | default(none) is none else file.next,
            (2 * file.known.versions - 1) * 2 ** 32 if file.get('known') is mapping and file.known.versions else 0,
            file.get('is_untimed', false) | lower,
            sql_text(tojson(file.plan.state)) if file.get('plan') else 'null',
        ] | join(', ')) -%}
    {%- endfor -%}

    select
        cast(col1 as int) as file_number,
        cast(col2 as string) as file_path,
        cast(col3 as bigint) as file_size,
        cast(col4 as bigint) as file_modified_us,
        col5 as is_readable,
        cast(col6 as bigint) as next,
        cast(col7 as bigint) as first_place,
        col8 as is_untimed,
        cast(col9 as string) as read_state
    from values ({{ rows | join('),\n        (') or 'null, null, null, null, true, null, null, false, null' }})
    {{ 'where false' if not files }}
{%- endmacro %}

{% macro no_records() -%}
    {#- A query without rows, with the columns file_path, place, raw_record and record_json of landing_records. -#}
    select
        cast(null as string) as file_path,
        cast(null as bigint) as place,
        cast(null as string) as raw_record,
        cast(null as string) as record_json
    where false
{%- endmacro %}

{% macro file_paths(files) -%}
    {#- The paths of files as SQL literals, separated by commas. -#}
    {%- set paths = [] -%}
    {%- for file in files -%}{%- do paths.append(sql_text(file.path)) -%}{%- endfor -%}
    {%- do return(paths | join(', ')) -%}
{%- endmacro %}

{% macro _split_records(landing, records) -%}
    {#-
        A query like landing_records, with each record split by resequencer__landing.records. A record stays whole if
        the expression gives null or causes a Spark error. Places are counted again along the file.
    -#}
    {%- if landing.records is none -%}
        {%- do return(records) -%}
    {%- endif -%}

    {%- set pieces -%}
        from_json({{ try_as_string('to_json(' ~ landing.records ~ ')') }}, 'array<string>')
    {%- endset -%}

    select * from (
        select
            file_path,
            cast(row_number() over (partition by file_path order by place, ordinal) as bigint) as place,
            piece as raw_record,
            record_json,
            fault,
            is_readable,
            line
        from (select *, raw_record as value from ({{ records }}) as records) as whole
        lateral view posexplode(
            coalesce(case when is_readable and length(value) > 0 then {{ pieces }} end, array(value))
        ) pieces as ordinal, piece
    ) as split
    where trim(both ' \t' from raw_record) <> ''
{%- endmacro %}

{% macro record_estimate(files) -%}
    {#-
        Estimates the number of records in files at one per 200 bytes. For the partitions of a table, the count is
        known.
    -#}
    {%- set counts = files | selectattr('count', 'defined') | map(attribute='count') | list -%}
    {%- do return(counts | sum if counts else files | map(attribute='size') | map('int') | sum // 200) -%}
{%- endmacro %}

{% macro _ingest_clock() -%}
    {#- The ingest time of this run in microseconds since 1970: resequencer__as_of if that is a time, or else now. -#}
    {%- set query -%}
        select cast(unix_micros({{ ingest_time() }}) as string)
    {%- endset -%}
    {%- do return(run_query(query).rows[0][0] | int) -%}
{%- endmacro %}

{% macro mark_ingest_committed() -%}
    {#-
        The number of the newest ingest after the commit of resequencer__arrivals, or none. From here on, the invocation
        knows its fields (plan_ingest) and need not query the table for them (known_fields).
    -#}
    {%- set ingest = run_cache().get('ingest', {}) -%}
    {%- do ingest.update(is_committed=true) -%}
    {%- do return(ingest.get('number')) -%}
{%- endmacro %}

{% macro log_ingest() -%}
    {#-
        Logs how many records resequencer__arrivals has loaded (post-hook). They are counted only if the line is logged.
    -#}
    {%- set ingest = run_cache().get('ingest', {}) -%}
    {%- if ingest.get('has_files') -%}
        {%- set query -%}
            select count(*)
            from {{ this }}
            where kind = 'record' and ingest_batch = {{ ingest.number }}
        {%- endset -%}
        {%- set text = '{:,} records loaded'.format(run_query(query).rows[0][0] | int) if is_long_run() else '' -%}
        {%- do log_progress(text) -%}
    {%- endif -%}
{%- endmacro %}

{% macro known_fields(arrivals) -%}
    {#-
        The fields that records are decoded with: those known so far for landed records, or the columns of the relation.
    -#}
    {%- if not execute -%}
        {%- do return({}) -%}
    {%- endif -%}

    {%- set ingest = run_cache().get('ingest', {}) -%}
    {%- if ingest.get('is_committed') -%}
        {%- do return(resolve_field_types(record_fields(ingest.fields))) -%}
    {%- endif -%}

    {%- set table = load_relation(arrivals) if arrivals is not none else none -%}
    {%- set fields = _ingested_fields(table, max_partition_value(table, 'ingest_batch')) -%}
    {%- do return(resolve_field_types(record_fields(fields))) -%}
{%- endmacro %}

{% macro _ingested_fields(arrivals, ingest) -%}
    {#- The fields that all ingests up to the newest have inferred, from its last manifest row: {name: type}. -#}
    {%- if ingest is none -%}
        {%- do return({}) -%}
    {%- endif -%}

    {%- set query -%}
        select max_by(record_schema, intake)
        from {{ arrivals }}
        where kind = 'file' and ingest_batch = {{ ingest }}
    {%- endset -%}
    {%- do return(fromjson(run_query(query).rows[0][0] or '{}')) -%}
{%- endmacro %}
