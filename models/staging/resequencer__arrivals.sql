{{
    config_with_settings(
        [
            'resequencer__landing', 'resequencer__arrivals_relation', 'resequencer__arrivals_cursor', 'resequencer__arrivals_cursor_by',
            'resequencer__arrivals_lookback', 'resequencer__columns',
        ],
        materialized='resequencer_state',
        partition_by=['kind', 'ingest_batch'],
        full_refresh=false,
        enabled=arrivals_table_name() is none or var('resequencer__arrivals_cursor_by', none) is not none,
        post_hook=[
            "{{ log_ingest() }}", "{{ drop_landing_tables() }}", "{{ warn_of_files_without_records() }}",
            "{{ allow_old_delta_versions(false) }}", "{{ clean_up_arrivals(mark_ingest_committed()) }}",
        ],
        tblproperties={
            'resequencer.format': stored_format() | string,
            'delta.dataSkippingStatsColumns': 'intake',
            'delta.deletedFileRetentionDuration': version_retention(),
            'delta.logRetentionDuration': version_retention(),
        },
    )
}}

{#-
    Stores the raw records and one manifest row per file (kind `file`) in the same commit. The manifest alone shows which files were
    read, and a run that crashes has stored all of its records or none.
-#}
{%- do check_arrivals_model() -%}
{%- set ingest = plan_ingest() -%}
{%- do plan_write(ingest.number) if ingest.files -%}
{#- For a table with a cursor per partition, each partition is treated as a file. -#}
{%- set by_partition = settings().landing.format == 'table' -%}
{%- set has_kinds = ingest.files | selectattr('has_all_rows') | list -%}
{%- set has_files = settings().landing.format not in ['table', 'kafka'] -%}
{%- set has_values = settings().landing.format == 'parquet' and ingest.files | length > 0 -%}
{#- The source is named only for the lineage graph. -#}
{%- do source('resequencer_landing', 'messages') if not execute and settings().landing.get('relation') is none -%}

with files as (

    -- One row per new or changed file, in order of path.
    {{ landing_files_relation(ingest.files) }}

),

records as (

    -- One row per record of a new file. Blank lines are skipped.
    {{ landing_records(settings().landing, ingest.files, has_values) }}

),

manifest as (

    select
        next as place,
        file_path,
        cast(null as string) as raw_record,
        cast(null as string) as record_json,
        cast(null as bigint) as cursor,
        file_size,
        timestamp_micros(file_modified_us) as file_modified_at,
        {{ sql_text(ingest.fields | tojson) }} as record_schema,
        shiftleft(cast({{ ingest.number }} as bigint), 24) + file_number as intake,
        'file' as kind,
        cast({{ ingest.number }} as bigint) as ingest_batch,
        timestamp_micros({{ ingest.clock_us }}) as ingested_at,
        is_untimed as is_timed_by_file,
        cast(null as string) as fault,
        read_state,
        cast(null as bigint) as line,
        cast(null as array<struct<key: string, value: string>>) as record_values
    from files

),

numbered as (

    -- Spark cannot estimate the records that Python reads. Without the hint it would hold them all in memory.
    select /*+ broadcast(files) */
        files.first_place + records.place as place,
        records.file_path,
        records.raw_record,
        records.record_json,
        {{ 'records.cursor' if by_partition else 'cast(null as bigint)' }} as cursor,
        cast(null as bigint) as file_size,
        {{ 'timestamp_micros(files.file_modified_us)' if has_files else 'cast(null as timestamp)' }} as file_modified_at,
        cast(null as string) as record_schema,
        shiftleft(cast({{ ingest.number }} as bigint), 24) + files.file_number as intake,
        {{ 'records.kind' if has_kinds else "if(records.is_readable, 'record', 'unreadable')" }} as kind,
        cast({{ ingest.number }} as bigint) as ingest_batch,
        timestamp_micros({{ ingest.clock_us }}) as ingested_at,
        coalesce({{ is_in_untimed_member(ingest.files, 'records.file_path', 'records.place') }}, files.is_untimed) as is_timed_by_file,
        records.fault,
        cast(null as string) as read_state,
        records.line,
        {{ 'records.record_values' if has_values else 'cast(null as array<struct<key: string, value: string>>)' }} as record_values
    from records
    inner join files on records.file_path = files.file_path

),

unreadable as (

    -- One row per file that SQL could not read to its end, placed after its records.
    select
        9223372036854775807 - first_place as place,
        file_path,
        file_path as raw_record,
        cast(null as string) as record_json,
        cast(null as bigint) as cursor,
        file_size,
        timestamp_micros(file_modified_us) as file_modified_at,
        cast(null as string) as record_schema,
        shiftleft(cast({{ ingest.number }} as bigint), 24) + file_number as intake,
        'unreadable' as kind,
        cast({{ ingest.number }} as bigint) as ingest_batch,
        timestamp_micros({{ ingest.clock_us }}) as ingested_at,
        false as is_timed_by_file,
        cast(null as string) as fault,
        cast(null as string) as read_state,
        cast(null as bigint) as line,
        cast(null as array<struct<key: string, value: string>>) as record_values
    from files
    where not is_readable

),

final as (

    select * from manifest
    union all
    select * from numbered
    union all
    select * from unreadable

)

select * from final
