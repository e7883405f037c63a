{% macro table_records(landing, ranges) -%}
    {#-
        The new rows of a table's partitions (new_table_ranges) in the form of landing_records, each as JSON.
        place increases with the cursor, and is unique within a partition. Rows also have cursor and kind:
          record   a new row
          missed   a row that cannot be identified as new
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
        from {{ late_table_rows(landing, this, ranges) }} as overlooked
        lateral view explode(sequence(1, overlooked.new_count)) copies as copy
        {%- endif %}
        {%- if is_full_refresh() %}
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

{% macro table_rows(landing, bounds, with_others=false) -%}
    {#-
        A query of the table rows that may be new: file_path (the partition), cursor, record (a struct of the columns).
        The caller filters them before it converts them to JSON (as_json), which costs more than everything else.
    -#}
    {%- set fields = table_fields(landing.relation) -%}
    (
        select
            {{ _table_partition(landing) }} as file_path,
            {{ cursor_as_bigint(landing.cursor, fields) }} as cursor,
            struct(*) as record
        from {{ landing.relation }}
        where {{ _table_rows_filter(landing, fields, bounds, with_others) }}
    )
{%- endmacro %}

{% macro _table_rows_filter(landing, fields, bounds, with_others=false) -%}
    {#-
        A condition for the table rows at or above the lowest relevant cursor of their partition (_table_bounds).
        It only lets Spark skip files, and may select more. A new partition is selected whole.
        with_others also selects partitions that are not known yet.
        This works if the partition is one whole number, as in Kafka.
    -#}
    {%- set cursor, type = quoted_name(landing.cursor), fields[landing.cursor] -%}
    {%- set is_number = landing.by | length == 1 and fields[landing.by[0]] in integer_types() -%}
    {%- set reads_all = not bounds or bounds | length > 200 or is_full_refresh() or (with_others and not is_number) -%}

    not ({{ lacks_cursor(cursor, {cursor: type}) }})
    {%- if not reads_all %}
    and (
        {%- for bound in bounds %}
        {{ 'or ' if not loop.first }}{{ _table_partition_filter(landing, fields, bound.path) }}
        {%- if bound.lowest is not none %} and {{ comparable_load(cursor, type) }} >= {{ typed_cursor_literal(bound.lowest, type) }}{% endif %}
        {%- endfor %}
        {%- if with_others %}
        or {{ _unknown_partitions_filter(quoted_name(landing.by[0]), bounds) }}
        {%- endif %}
    )
    {%- endif %}
{%- endmacro %}

{% macro _unknown_partitions_filter(column, bounds) -%}
    {#- A condition for the partitions without bounds: null, and numbers below, between and above the known ones. -#}
    {%- set paths = bounds | map(attribute='path') | list -%}
    {%- set numbers = paths | reject('eq', '/null') | map('int') | sort -%}

    {%- if not numbers -%}
        {{ column }} is not null
    {%- else -%}
        {%- if '/null' not in paths -%}
        {{ column }} is null or
        {%- endif %}
        {{ column }} < {{ numbers[0] }}
        {%- for below, above in zip(numbers, numbers[1:]) if above > below + 1 %}
        or {{ column }} < {{ above }} and {{ column }} > {{ below }}
        {%- endfor %}
        or {{ column }} > {{ numbers[-1] }}
    {%- endif -%}
{%- endmacro %}

{% macro _table_partition(landing) -%}
    {#-
        SQL for the partition of a table row as a string (resequencer__arrivals_cursor_by): its value, or `a=1/b=2`.
        Null is `/null`, which no value can be, because `/` and `%` in values are written as `%2F` and `%25`.
    -#}
    {%- if landing.by | length == 1 -%}
        {{ _table_partition_value(landing.by[0]) }}
    {%- else -%}
        concat(
            {%- for column in landing.by %}
            '{{ column }}=', {{ _table_partition_value(column) }}{% if not loop.last %}, '/',{% endif %}
            {%- endfor %}
        )
    {%- endif -%}
{%- endmacro %}

{% macro _table_partition_value(column) -%}
    coalesce(replace(replace(cast({{ quoted_name(column) }} as string), '%', '%25'), '/', '%2F'), '/null')
{%- endmacro %}

{% macro _table_partition_filter(landing, fields, path) -%}
    {#-
        A condition that a table row is in a partition, in a form that lets Spark skip files.
        This is the inverse of _table_partition.
    -#}
    {%- set values = [path] -%}
    {%- if landing.by | length > 1 -%}
        {%- set pattern = [] -%}
        {%- for column in landing.by -%}
            {%- do pattern.append(column ~ '=(/null|[^/]*)') -%}
        {%- endfor -%}
        {%- set values = modules.re.fullmatch('(?s)' ~ pattern | join('/'), path).groups() -%}
    {%- endif -%}

    {%- for column in landing.by -%}
        {%- set name, type, value = quoted_name(column), fields[column], values[loop.index0] -%}
        {%- set text = value.replace('%2F', '/').replace('%25', '%') -%}
        {%- if value == '/null' -%}
            {{ name }} is null
        {%- elif type in integer_types() -%}
            {{ name }} = {{ value }}
        {%- elif type == 'string' -%}
            {{ name }} = {{ sql_text(text) }}
        {%- else -%}
            {{ name }} = cast({{ sql_text(text) }} as {{ type }})
        {%- endif -%}
        {{ ' and ' if not loop.last }}
    {%- endfor -%}
{%- endmacro %}

{% macro known_table_rows(arrivals, bounds) -%}
    {#-
        A query of the table rows that `arrivals` already has at the compared cursors (_table_bounds): file_path,
        cursor, raw_record. Missed rows count too, except during and after a --full-refresh, which loads them.
    -#}
    (
        select
            held.file_path,
            held.cursor,
            held.raw_record
        from {{ arrivals }} as held
        inner join {{ table_bounds_relation(bounds) }} as bounds
            on held.file_path = bounds.file_path and held.cursor >= coalesce(bounds.lowest, held.cursor)
        {% if is_full_refresh() -%}
        where held.kind = 'record'
        {%- else -%}
        where
            held.{{ intake_filter(bounds) }}
            and (held.kind = 'record' or {{ is_still_missed(arrivals, 'held') }})
        {%- endif %}
    )
{%- endmacro %}

{% macro late_table_rows(landing, arrivals, bounds) -%}
    {#-
        A query of the rows at or below their partition's highest cursor that are not in `arrivals`: file_path, cursor,
        raw_record, kind (record or missed), new_count.
        If loaded rows are no longer in the table, they were changed.
        Then only the number of new rows at that cursor is known (raw_record is null), and they count as missed.
    -#}
    (
        select
            file_path,
            cursor,
            case when changed_count = 0 then raw_record end as raw_record,
            case when changed_count > 0 then 'missed' else 'record' end as kind,
            sum(present_count - known_count) as new_count
        from (
            select
                *,
                sum(greatest(known_count - present_count, 0)) over (partition by file_path, cursor) as changed_count
            from ({{ _table_copy_counts(landing, arrivals, bounds) }}) as counted
        ) as compared
        where present_count <> known_count
        group by 1, 2, 3, 4
        having sum(present_count - known_count) > 0
    )
{%- endmacro %}

{% macro _table_copy_counts(landing, arrivals, bounds) -%}
    {#- A query of each compared row, with its number of copies in the table (present) and in `arrivals` (known). -#}
    select
        copies.file_path,
        copies.cursor,
        copies.raw_record,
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
    inner join {{ table_bounds_relation(bounds) }} as bounds
        on copies.file_path = bounds.file_path and copies.cursor <= bounds.known
    group by copies.file_path, copies.cursor, copies.raw_record
{%- endmacro %}

{% macro is_still_missed(arrivals, rows_) -%}
    {#- A condition on arrivals: the row was missed in its table, and no later --full-refresh has read it. -#}
    {{ rows_ }}.kind = 'missed'
    and {{ rows_ }}.ingest_batch >= (
        select coalesce(max(later.ingest_batch), 0) from {{ arrivals }} as later
        where later.kind = 'rebuilt'
    )
{%- endmacro %}

{% macro warn_of_rows_without_cursor(relation, cursor, fields) -%}
    {#- Warns in every run about table rows without a cursor value. -#}
    {%- set column = quoted_name(cursor) -%}
    {%- set query -%}
        select count(*)
        from {{ relation }}
        where {{ lacks_cursor(column, {column: fields.get(cursor)}) }}
    {%- endset -%}
    {%- set count = run_query(query).rows[0][0] | int -%}

    {%- if count > 0 -%}
        {%- set is_timestamp = fields.get(cursor) in ['timestamp', 'timestamp_ntz'] -%}
        {%- do exceptions.warn(
            'resequencer__arrivals_cursor: ' ~ count ~ ' rows of ' ~ relation ~ ' are not read: ' ~ cursor
            ~ ' is null' ~ (', or outside of the years 1 to 9999' if is_timestamp)
            ~ (', or text that is no number and no time' if is_text_load(fields.get(cursor)))
            ~ ', so a run cannot tell whether they are new. They have no verdict.'
            ~ ' Fix: give them a value, in the table or in a view.'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro log_missed_rows(count, relation, cursor, first, last) -%}
    {%- do exceptions.warn(
        'resequencer__arrivals_relation: ' ~ count ~ ' rows of ' ~ relation
        ~ ' cannot be distinguished from rows that were changed or deleted after they were read, with ' ~ cursor ~ ' from ' ~ first
        ~ ' to ' ~ last ~ '. They have no verdict; resequencer__missed_rows counts them. Fix: load them again with a new cursor value.'
    ) -%}
{%- endmacro %}
