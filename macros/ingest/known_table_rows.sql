{% macro known_table_rows(arrivals, bounds) -%}
    {#-
        A query of the table rows that `arrivals` already has at the compared cursors (table_bounds): file_path, cursor, raw_record. Missed
        rows count too, except during and after a --full-refresh, which loads them.
    -#}
    (
        select
            held.file_path,
            held.cursor,
            held.raw_record
        from {{ arrivals }} as held
        inner join {{ table_bounds_relation(bounds) }} as bounds
            on held.file_path = bounds.file_path and held.cursor >= coalesce(bounds.lowest, held.cursor)
        {% if flags.FULL_REFRESH -%}
        where held.kind = 'record'
        {%- else -%}
        where
            held.{{ among_intakes(bounds) }}
            and (held.kind = 'record' or {{ is_missed_still(arrivals, 'held') }})
        {%- endif %}
    )
{%- endmacro %}
