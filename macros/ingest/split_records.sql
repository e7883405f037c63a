{% macro split_records(landing, records) -%}
    {#-
        A query like landing_records, with each record split by resequencer__landing.records. A record stays whole if the expression gives
        null or causes a Spark error. Places are counted again along the file.
    -#}
    {%- if landing.records is none -%}
        {%- do return(records) -%}
    {%- endif -%}
    {%- set found = 'from_json(' ~ tried_text('to_json(' ~ landing.records ~ ')') ~ ", 'array<string>')" -%}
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
        lateral view posexplode(coalesce(case when is_readable and length(value) > 0 then {{ found }} end, array(value))) pieces as ordinal, piece
    ) as split
    where trim(both ' \t' from raw_record) <> ''
{%- endmacro %}
