{% macro table_records(landing, ranges) -%}
    {#-
        The new rows of a table's partitions (new_table_ranges) in the form of landing_records, each as JSON and with its cursor.
        place increases with the cursor, and is unique within a partition.
    -#}
    {%- set late = ranges | selectattr('intakes') | list -%}
    {%- if not ranges -%}
    select
        *,
        cast(null as bigint) as cursor
    from ({{ no_records() }}) as none_
    {%- else -%}
    select
        file_path,
        shiftleft(cast({{ ranges[0].ingest }} as bigint), 32) + row_number()
            over (partition by file_path order by cursor asc, raw_record asc) as place,
        raw_record,
        cast(null as string) as record_json,
        cursor
    from (
        -- Rows above the highest cursor that was read.
        select
            above.file_path,
            above.cursor,
            {{ as_json('above.record') }} as raw_record
        from {{ _table_rows(landing, ranges) }} as above
        inner join {{ table_bounds_relation(ranges) }} as bounds on above.file_path = bounds.file_path
        where above.cursor <= bounds.newest and (bounds.known is null or above.cursor > bounds.known)
        {%- if late %}
        union all
        -- Rows at or below that cursor, once for each new copy.
        select
            overlooked.path,
            overlooked.intake,
            overlooked.facts.text
        from {{ unread_rows(present_and_copied_rows(landing, this, late)) }} as overlooked
        lateral view explode(array_repeat(0, int(overlooked.new_count))) copies as copy
        {%- endif %}
    ) as found
    {%- endif -%}
{%- endmacro %}

{% macro _table_rows(landing, bounds) -%}
    {#-
        A query of the table rows that may be new: file_path (the partition), cursor, record (a struct of the columns).
        The caller filters them before it converts them to JSON (as_json), which costs more than everything else.
    -#}
    (
        select
            {{ partition_of_row(landing) }} as file_path,
            {{ cursor_as_bigint(landing.cursor, table_fields(landing.relation)) }} as cursor,
            struct(*) as record
        from {{ landing.relation }}
        where {{ table_rows_filter(landing, bounds) }}
    )
{%- endmacro %}

{% macro table_rows_filter(landing, bounds, with_others=false) -%}
    {#-
        A condition for the table rows at or above the `lowest` cursor of their partition.
        It only lets Spark skip files, and may select more. A new partition is selected whole.
        with_others also selects partitions that are not known yet.
        This works if the partition is one whole number, as in Kafka.
    -#}
    {%- set fields = table_fields(landing.relation) -%}
    {%- set cursor, type = quoted_name(landing.cursor), fields[landing.cursor] -%}
    {%- set is_number = landing.by | length == 1 and fields[landing.by[0]] in integer_types() -%}
    {%- set reads_all = not bounds or bounds | length > 200 or (with_others and not is_number) -%}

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

{% macro partition_of_row(landing) -%}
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
        This is the inverse of partition_of_row.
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

{% macro present_and_copied_rows(landing, arrivals, bounds) -%}
    {#-
        The rows of the table and of `arrivals` from `lowest` to `known`, in the form of `both` in comparison.sql.
        The rows are not decoded yet, so the fields behind a canonical column stand for it.
    -#}
    {%- set fields, intakes = table_fields(landing.relation), bounds | sum('intakes', []) -%}
    {%- set is_in_bounds = 'rows_.file_path = bounds.file_path and rows_.cursor between coalesce(bounds.lowest, rows_.cursor) and bounds.known' -%}
    {%- set others = fields | reject('in', fields_behind(['message_id', 'sequence_id', 'sequence_number'], fields)) | list -%}
    select
        file_path as path, cursor as intake, known, sign, xxhash64(raw_record) as place, batch,
        struct(
            {%- for name, column in {'id': 'message_id', 'sequence': 'sequence_id', 'key': 'sequence_number', 'arrival': 'arrived_at'}.items() %}
            {{ _text_of_fields(fields_behind([column], fields)) }} as {{ name }},
            {%- endfor %}
            xxhash64({{ _text_of_fields(others) }}) as contents, raw_record as text, false as is_failure
        ) as facts
    from (
        select *, from_json(raw_record, 'map<string, string>') as texts
        from (
            select 1 as sign, null as batch, rows_.file_path, rows_.cursor, bounds.known, {{ as_json('rows_.record') }} as raw_record
            from {{ _table_rows(landing, bounds) }} as rows_
            inner join {{ table_bounds_relation(bounds) }} as bounds on {{ is_in_bounds }}
            union all
            select -1, rows_.intake, rows_.file_path, rows_.cursor, bounds.known, rows_.raw_record
            from {{ arrivals }} as rows_
            inner join {{ table_bounds_relation(bounds) }} as bounds on {{ is_in_bounds }}
            where
                rows_.kind = 'record'
                and rows_.intake {{ '>= ' ~ intakes | min if intakes | length > 1000 else 'in (' ~ intakes | join(', ') ~ ')' }}
        )
    )
{%- endmacro %}

{% macro _text_of_fields(names) -%}
    nullif(concat_ws('\u0000'{% for name in names %}, texts[{{ sql_text(name) }}]{% endfor %}), '')
{%- endmacro %}
