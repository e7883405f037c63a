{% macro landing_records(landing, files, with_values=false) -%}
    {#-
        The records of the new files. Rows of a table also have cursor and kind (table_records).
          file_path, place  place ascends along the file
          raw_record        the record's text
          record_json       the record as a JSON object, where raw_record is not that itself
          fault             what a reader has found wrong with it, with the file and the line
          is_readable       false if the fault is certain; else the decoder still tries the record
          line              its line, or null if only counting the records of its file would show it
    -#}
    {%- set no_fault = 'cast(null as string) as fault, true as is_readable' -%}
    {%- set no_line = ', cast(null as bigint) as line' -%}
    {%- if landing.format == 'table' -%}
        {%- do return('select *, ' ~ no_fault ~ no_line ~ ' from (' ~ table_records(landing, files) ~ ') as rows_') -%}
    {%- elif not files or landing.format in ['kafka', 'parquet', 'avro'] -%}
        {%- set records = no_records() if not files else kafka_records(landing, files) if landing.format == 'kafka'
            else columnar_records(landing, files, with_values) -%}
        {%- do return('select *, ' ~ no_fault ~ no_line ~ ' from (' ~ records ~ ') as rows_') -%}
    {%- endif -%}
    {#- SQL cannot tell a truncated file from one whose checksum has failed, so it takes no line of either. -#}
    {%- set by_sql = files | selectattr('reader', 'eq', 'sql') | selectattr('is_readable') | list -%}
    {%- set by_python = files | selectattr('reader', 'eq', 'python') | list -%}
    {%- set parts = [] -%}
    {%- if by_sql and landing.format == 'csv' -%}
        {%- do parts.extend(csv_records(landing, by_sql)) -%}
    {%- elif by_sql -%}
        {#- Lines cannot be counted once they are split. -#}
        {%- set clean = by_sql | selectattr('plan') | selectattr('plan.state.first_line') | list if landing.records is not none else [] -%}
        {%- set line = no_line if not clean else ', case when file_path in (' ~ file_paths(clean) ~ ')'
            ~ ' then cast(row_number() over (partition by file_path order by place) as bigint) end as line' -%}
        {#- In a dump of a topic, the line null is a tombstone. -#}
        {%- do parts.append(
            'select file_path, place, value as raw_record, cast(null as string) as record_json, ' ~ no_fault ~ line ~ ' from ('
            ~ text_lines(landing, by_sql) ~ ') as lines'
            ~ " where trim(both ' \t' from value) not in (''" ~ (", 'null'" if landing.format == 'json') ~ ')'
        ) -%}
    {%- endif -%}
    {%- do parts.append('select * from ' ~ by_python[0].view ~ ' where file_path in (' ~ file_paths(by_python) ~ ')') if by_python -%}
    {%- do return(split_records(landing, parts | join('\nunion all\n')) if parts else landing_records(landing, [])) -%}
{%- endmacro %}
