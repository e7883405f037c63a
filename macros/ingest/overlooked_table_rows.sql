{% macro overlooked_table_rows(landing, arrivals, bounds) -%}
    {#-
        A query of the rows at or below their partition's highest cursor that are not in `arrivals`: file_path, cursor, raw_record, kind
        (record, or missed if too far below), new_count. If loaded rows are no longer in the table, they were changed. Then only the number
        of new rows at that cursor is known (raw_record is null), and they count as missed. For a --full-refresh, no row is too far below
        (again_from is null).
    -#}
    (
        select
            file_path,
            cursor,
            case when changed_count = 0 then raw_record end as raw_record,
            case when changed_count > 0 or cursor < again_from then 'missed' else 'record' end as kind,
            sum(present_count - known_count) as new_count
        from (
            select
                *,
                sum(greatest(known_count - present_count, 0)) over (partition by file_path, cursor) as changed_count
            from (
                select
                    copies.file_path,
                    copies.cursor,
                    copies.raw_record,
                    bounds.again_from,
                    count_if(copies.is_present) as present_count,
                    count_if(not copies.is_present) as known_count
                from (
                    select
                        there.file_path,
                        there.cursor,
                        {{ as_json('there.record') }} as raw_record,
                        true as is_present
                    from {{ table_rows(landing, bounds) }} as there
                    inner join {{ table_bounds_relation(bounds) }} as bounds
                        on
                            there.file_path = bounds.file_path
                            and there.cursor >= coalesce(bounds.lowest, there.cursor)
                            and there.cursor <= bounds.known
                    union all
                    select
                        *,
                        false as is_present
                    from {{ known_table_rows(arrivals, bounds) }}
                ) as copies
                inner join {{ table_bounds_relation(bounds) }} as bounds on copies.file_path = bounds.file_path and copies.cursor <= bounds.known
                group by copies.file_path, copies.cursor, copies.raw_record, bounds.again_from
            ) as counted
        ) as compared
        where present_count <> known_count
        group by 1, 2, 3, 4
        having sum(present_count - known_count) > 0
    )
{%- endmacro %}
