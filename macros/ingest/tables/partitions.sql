{% macro new_table_ranges(arrivals, landing, ingest) -%}
    {#-
        The partitions of a table with rows that are not in `arrivals` (none on the first run), in the form of
        new_landing_files and in order of path: [{number, path, size, modified_us, is_readable, ingest, count, next,
        …}], with their bounds (_table_bounds). newest is the highest cursor. next is the same, but none if count is 0.
        size is unknown.
        modified_us is SQL for the run's clock, or for the real time with as_of: newest, whose clock is not known yet.
        The query only counts rows by cursor and partition.
    -#}
    {%- if not execute or is_never_built(landing.relation) -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- do warn_of_rows_without_cursor(landing.relation, landing.cursor, table_fields(landing.relation)) -%}

    {%- set bounds = _table_bounds(arrivals, landing) -%}
    {%- set counts = run_query(_new_table_row_counts(arrivals, landing, bounds)).rows -%}
    {%- set additions = {} -%}
    {%- for row in counts -%}
        {%- do additions.update({row.path[1:]: {'count': row.new_count | int, 'newest': row.newest | int}}) -%}
    {%- endfor -%}

    {#- A --full-refresh records that no row is missed any more, even if nothing is new. -#}
    {%- if is_full_refresh() and bounds and not additions and _has_missed_table_rows(arrivals) -%}
        {%- do additions.update({bounds[0].path: {'count': 0, 'newest': none}}) -%}
    {%- endif -%}

    {%- set ranges = _table_ranges_as_files(additions, bounds, ingest) -%}
    {%- if ranges -%}
        {%- set row_count = ranges | map(attribute='count') | sum -%}
        {%- do log_progress('{:,} rows of {:,} partitions to load'.format(row_count, ranges | length)) -%}
    {%- endif -%}

    {%- set has_late_rows = counts | map(attribute='below_count') | map('int') | sum > 0 -%}
    {%- do _warn_of_missed_rows(landing, arrivals, ranges) if has_late_rows -%}
    {%- do return(ranges) -%}
{%- endmacro %}

{% macro _new_table_row_counts(arrivals, landing, bounds) -%}
    {#-
        A query of the partitions that have more rows at some cursor than `arrivals` has.
        below_count counts such cursors at or below the highest one that was read.
        The prefix of path keeps a partition that looks like a number a string.
    -#}
    select
        concat('=', file_path) as path,
        cast(sum(new_count) as string) as new_count,
        cast(max(cursor) as string) as newest,
        cast(count_if(is_below) as string) as below_count
    from (
        select
            rows_.file_path,
            rows_.cursor,
            sum(rows_.counted) as new_count,
            any_value(bounds.known >= rows_.cursor) as is_below
        from (
            select file_path, cursor, count(*) as counted
            from {{ table_rows(landing, bounds, with_others=true) }}
            group by file_path, cursor
            {%- if bounds %}
            union all
            select file_path, cursor, -count(*)
            from {{ known_table_rows(arrivals, bounds) }}
            group by file_path, cursor
            {%- endif %}
        ) as rows_
        left join {{ table_bounds_relation(bounds) }} as bounds on rows_.file_path = bounds.file_path
        where bounds.lowest is null or rows_.cursor >= bounds.lowest
        group by rows_.file_path, rows_.cursor
        having sum(rows_.counted) > 0
    )
    group by file_path
{%- endmacro %}

{% macro _has_missed_table_rows(arrivals) -%}
    {%- set query -%}
        select 1 from {{ arrivals }} as held where {{ is_still_missed(arrivals, 'held') }} limit 1
    {%- endset -%}
    {%- do return(run_query(query).rows | length > 0) -%}
{%- endmacro %}

{% macro _table_ranges_as_files(additions, bounds, ingest) -%}
    {#- The partitions in `additions`, {path: {count, newest}}, with their bounds in the form of new_landing_files. -#}
    {%- set bounds_by_path = dict(zip(bounds | map(attribute='path'), bounds)) -%}
    {%- set clock_us = 'unix_micros(' ~ ingest_time() ~ ')' -%}

    {%- set ranges = [] -%}
    {%- for path, addition in additions | dictsort(case_sensitive=true) -%}
        {%- set bound = {'known': none, 'lowest': none, 'intakes': []} -%}
        {%- do bound.update(bounds_by_path.get(path, {})) -%}
        {%- set newest = [addition.newest, bound.known] | reject('none') | max -%}
        {#- An ingest without rows must not count as one whose rows may have been removed (_skip_removed_rows). -#}
        {%- set next = newest if addition['count'] else none -%}

        {%- do ranges.append(dict(
            bound,
            path=path,
            size='null',
            modified_us=clock_us,
            is_readable=true,
            ingest=ingest,
            count=addition['count'],
            newest=newest,
            next=next,
            number=loop.index0
        )) -%}
    {%- endfor -%}
    {%- do return(ranges) -%}
{%- endmacro %}

{% macro _table_bounds(arrivals, landing) -%}
    {#-
        The partitions of a table in the manifest of `arrivals` (none on the first run), in order of path:
          known    the highest cursor that was read
          lowest   the lowest cursor that may have a late row. It is none with --full-refresh, which checks the whole table
          intakes  the positions of the loaded rows from there on, or none for all
    -#}
    {%- if arrivals is none -%}{%- do return([]) -%}{%- endif -%}
    {#- The rows that resequencer__retain has removed must not look new. -#}
    {%- set query -%}
        select file_path as path, max(place) as known, max(if(has_rows is null, place, null)) as removed
        from {{ arrivals }} as manifest
        left join (select distinct intake, true as has_rows from {{ arrivals }} where kind in ('record', 'missed')) using (intake)
        where kind = 'file'
        group by file_path
    {%- endset -%}

    {%- set bounds, span = all_rows(query) | sort(attribute='path', case_sensitive=true), lookback_distance() -%}
    {%- for bound in bounds -%}
        {%- set limits = [position_below(bound.known, span), none if bound.removed is none else bound.removed + 1] | reject('none') | list -%}
        {%- do bound.update(intakes=none, lowest=limits | max if limits and not is_full_refresh() else none) -%}
    {%- endfor -%}
    {%- if bounds and not is_full_refresh() -%}
        {%- do _raise_to_open_ranges(arrivals, landing, bounds) if span is none -%}
        {%- do _add_intakes(arrivals, bounds) -%}
    {%- endif -%}
    {%- do return(bounds) -%}
{%- endmacro %}

{% macro _raise_to_open_ranges(arrivals, landing, bounds) -%}
    {#- Each row has its own offset. So ranges of them are compared first, as in the model, which needs no large shuffle. -#}
    {%- set query -%}
        select file_path, min(low) as low
        from (
            select file_path, min(cursor) as low
            from (
                select file_path, cursor, 1 as counted from {{ table_rows(landing, bounds) }}
                union all
                select file_path, cursor, -1 from {{ known_table_rows(arrivals, bounds) }}
            )
            inner join {{ table_bounds_relation(bounds) }} using (file_path)
            where cursor between coalesce(lowest, cursor) and known
            group by file_path, {{ range_of_load('cursor', 'known') }}
            having {{ is_open_range('counted', 'cursor') }}
        )
        group by file_path
    {%- endset -%}
    {%- set found = all_rows(query) -%}
    {%- set open = dict(zip(found | map(attribute='file_path'), found | map(attribute='low'))) -%}
    {%- for bound in bounds -%}
        {%- do bound.update(lowest=[open.get(bound.path, bound.known), bound.lowest] | reject('none') | max) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _add_intakes(arrivals, bounds) -%}
    {%- set query -%}
        select file_path, slice(sort_array(collect_list(intake)), 1, 1001) as intakes
        from {{ arrivals }}
        inner join {{ table_bounds_relation(bounds) }} using (file_path)
        where kind = 'file' and place >= lowest
        group by file_path
    {%- endset -%}
    {%- set found = all_rows(query) -%}
    {%- set intakes = dict(zip(found | map(attribute='file_path'), found | map(attribute='intakes'))) -%}
    {%- for bound in bounds -%}{%- do bound.update(intakes=intakes.get(bound.path, [])) -%}{%- endfor -%}
{%- endmacro %}

{% macro table_bounds_relation(bounds) -%}
    {#-
        The bounds of a table's partitions (_table_bounds) as a relation: file_path, known, lowest, newest.
    -#}
    (
        select *
        from values
            {%- for bound in bounds %}
            ({{ sql_text(bound.path) }}
                {%- for name in ['known', 'lowest', 'newest'] -%}
                , cast({{ 'null' if bound.get(name) is none else bound[name] }} as bigint)
                {%- endfor -%}
            ){{ ',' if not loop.last }}
            {%- else %}
            (null, null, null, null)
            {%- endfor %}
            as bounds (file_path, known, lowest, newest)
    )
{%- endmacro %}

{% macro intake_filter(bounds) -%}
    {#-
        A condition on intake that selects the arrivals with which a table's partitions are compared (_table_bounds).
    -#}
    {%- set intakes = [] -%}
    {%- for bound in bounds -%}
        {%- do intakes.extend(bound.intakes or []) -%}
    {%- endfor -%}

    {%- if bounds | selectattr('intakes', 'none') | list -%}
        intake is not null
    {%- elif intakes | length > 1000 -%}
        intake >= {{ intakes | min }}
    {%- else -%}
        intake in ({{ intakes | join(', ') or 'null' }})
    {%- endif -%}
{%- endmacro %}

{% macro _warn_of_missed_rows(landing, arrivals, ranges) -%}
    {#-
        Warns about table rows that cannot be identified as new. It warns once, when they are recorded.
    -#}
    {%- set query -%}
        select
            cast(sum(new_count) as string),
            {{ cursor_text('min(cursor)') }},
            {{ cursor_text('max(cursor)') }}
        from {{ late_table_rows(landing, arrivals, ranges) }}
        where kind = 'missed'
    {%- endset -%}
    {%- set count, first, last = run_query(query).rows[0] -%}

    {%- if count is not none -%}
        {%- do log_missed_rows(count, landing.relation, landing.cursor, first, last) -%}
    {%- endif -%}
{%- endmacro %}

{% macro check_partitioned_table(landing) -%}
    {#-
        Checks that a table with a cursor per partition (resequencer__arrivals_cursor_by) is readable and has the
        configured columns.
    -#}
    {%- set problem = query_error('select 1 from ' ~ landing.relation) -%}
    {%- if problem is not none -%}
        {%- do setting_error(
            'resequencer__arrivals_relation', 'cannot be read: ' ~ problem, 'use an existing table or view'
        ) -%}
    {%- endif -%}

    {%- set fields = table_fields(landing.relation) -%}
    {%- do _check_partitioned_table_names(landing, fields) -%}
    {%- do _check_partitioned_table_types(landing, fields) -%}
    {%- do check_columns(record_fields()) -%}
    {%- do check_lookback() -%}
{%- endmacro %}

{% macro _check_partitioned_table_names(landing, fields) -%}
    {%- for name in [landing.cursor] + landing.by if name not in fields -%}
        {%- set nearest = nearest_name(name, fields) -%}
        {%- do setting_error(
            'resequencer__arrivals_cursor' ~ ('' if loop.first and name == landing.cursor else '_by'),
            'names ' ~ name ~ ', which is not a column of ' ~ landing.relation
            ~ ('; did you mean ' ~ nearest ~ '?' if nearest else ''),
            'use one of ' ~ fields | join(', ')
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_partitioned_table_types(landing, fields) -%}
    {#- cursor_as_bigint raises its own error for an unsupported type. -#}
    {%- do cursor_as_bigint(landing.cursor, fields) -%}

    {%- set partition_types = 'tinyint|smallint|int|bigint|decimal.*|boolean|string|date' -%}
    {%- for name in landing.by if not modules.re.fullmatch(partition_types, fields[name]) -%}
        {%- do setting_error(
            'resequencer__arrivals_cursor_by',
            'names ' ~ name ~ ', which is ' ~ fields[name],
            'use columns of whole numbers, decimals, strings, dates or booleans'
        ) -%}
    {%- endfor -%}

    {%- for name, type in fields.items() if modules.re.search('map<(?!string,)', type) -%}
        {%- do setting_error(
            'resequencer__arrivals_cursor_by',
            'is set, so rows are copied as JSON, but ' ~ name ~ ' is ' ~ type
            ~ ', and JSON supports only strings as map keys',
            'set resequencer__arrivals_relation to a view that omits this column,'
            ~ ' or that selects map_entries(' ~ name ~ ') instead'
        ) -%}
    {%- endfor -%}
{%- endmacro %}
