{% macro table_records(landing, ranges) -%}
    {#-
        The new rows of a table's partitions (new_table_ranges) in the form of landing_records, each as JSON. place increases with the
        cursor, and is unique within a partition. Rows also have cursor and kind:
          record   a new row
          missed   a row that appeared too far below the highest cursor, or that cannot be identified as new
          rebuilt  with --full-refresh, marks that earlier missed rows are now loaded
    -#}
    {%- if not ranges -%}
    select
        *,
        cast(null as bigint) as cursor,
        cast(null as string) as kind
    from ({{ no_records() }}) as none_
    {%- else -%}
    select
        file_path,
        shiftleft(cast({{ ranges[0].ingest }} as bigint), 32) + row_number()
            over (partition by file_path order by kind asc, cursor asc, raw_record asc) as place,
        raw_record,
        cast(null as string) as record_json,
        cursor,
        kind
    from (
        -- Rows above the highest cursor that was read.
        select
            above.file_path,
            above.cursor,
            {{ as_json('above.record') }} as raw_record,
            'record' as kind
        from {{ table_rows(landing, ranges) }} as above
        inner join {{ table_bounds_relation(ranges) }} as bounds on above.file_path = bounds.file_path
        where above.cursor <= bounds.newest and (bounds.known is null or above.cursor > bounds.known)
        {%- if ranges | rejectattr('known', 'none') | list %}
        union all
        -- Rows at or below that cursor, once for each new copy.
        select
            overlooked.file_path,
            overlooked.cursor,
            overlooked.raw_record,
            overlooked.kind
        from {{ overlooked_table_rows(landing, this, ranges) }} as overlooked
        lateral view explode(sequence(1, overlooked.new_count)) copies as copy
        {%- endif %}
        {%- if flags.FULL_REFRESH %}
        union all
        select
            bounds.file_path,
            cast(null as bigint) as cursor,
            cast(null as string) as raw_record,
            'rebuilt' as kind
        from {{ table_bounds_relation(ranges) }} as bounds
        {%- endif %}
    ) as found
    {%- endif -%}
{%- endmacro %}
