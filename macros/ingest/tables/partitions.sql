{% macro new_table_ranges(arrivals, landing, ingest) -%}
    {#-
        The partitions of a table with rows that are not in `arrivals` (none on the first run), in the form of
        new_landing_files and in order of path: [{number, path, size, modified_us, is_readable, ingest, count, next, …}].
        Each also has its bounds:
          known    the highest cursor that was read
          lowest   the lowest cursor to read
          newest   the highest cursor, as is `next`
          intakes  if the partition has late rows, the positions in `arrivals` of its rows from `lowest` on
        modified_us is SQL for the run's clock, or for the real time with as_of: newest, whose clock is not known yet.
    -#}
    {%- if not execute or is_never_built(landing.relation) -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- do warn_of_rows_without_cursor(landing.relation, landing.cursor, table_fields(landing.relation)) -%}

    {%- set bounds = _known_partitions(arrivals) -%}
    {%- set proof = fromjson((bounds | max(attribute='ingest')).proof or 'null') if bounds and not is_full_refresh() else none -%}
    {%- set survey = survey_table(landing.relation, landing.cursor, proof, {
        'path': partition_of_row(landing), 'known': 'bounds.known', 'filter': table_rows_filter(landing, bounds, with_others=true),
        'join': 'left join ' ~ table_bounds_relation(bounds) ~ ' as bounds on rows_.path = bounds.file_path',
    }) -%}
    {%- set late = _late_partitions(arrivals, landing, bounds, survey) if bounds else {} -%}

    {%- set ranges, by_path = [], dict(zip(bounds | map(attribute='path'), bounds)) -%}
    {%- for path in (survey.new | list + late | list) | unique(case_sensitive=true) | sort(case_sensitive=true) -%}
        {%- set known = by_path.get(path, {}).get('known') -%}
        {%- set new = survey.new.get(path, {'count': 0, 'newest': known}) -%}
        {%- set old = late.get(path, {'count': 0, 'lowest': known, 'intakes': []}) -%}
        {%- do ranges.append({
            'path': path, 'known': known, 'lowest': old.lowest, 'intakes': old.intakes, 'newest': new.newest, 'next': new.newest,
            'count': new['count'] + old['count'], 'plan': {'state': survey.proof} if survey.proof else none,
            'size': 'null', 'modified_us': 'unix_micros(' ~ ingest_time() ~ ')', 'is_readable': true, 'ingest': ingest, 'number': loop.index0,
        }) -%}
    {%- endfor -%}
    {%- do log_progress('{:,} rows of {:,} partitions to load'.format(ranges | sum('count'), ranges | length)) if ranges -%}
    {%- do return(ranges) -%}
{%- endmacro %}

{% macro _known_partitions(arrivals) -%}
    {#- The partitions in the manifest of `arrivals`, in order of path. Each has the `proof` of its newest `ingest`. -#}
    {%- if arrivals is none -%}{%- do return([]) -%}{%- endif -%}
    {%- set query -%}
        select
            file_path as path, max(place) as known, max(place) as lowest, max(ingest_batch) as ingest,
            max_by({{ 'read_state' if 'read_state' in types_of_columns(arrivals) else 'string(null)' }}, ingest_batch) as proof
        from {{ arrivals }}
        where kind = 'file'
        group by file_path
    {%- endset -%}
    {%- do return(all_rows(query) | sort(attribute='path', case_sensitive=true)) -%}
{%- endmacro %}

{% macro _late_partitions(arrivals, landing, known, survey) -%}
    {#- {path: {count, lowest, intakes}} for the partitions with unread rows up to their known cursor. -#}
    {%- set found = {} -%}
    {%- set distances = [none] if is_full_refresh() else survey.distances -%}
    {%- for distance in distances if not (survey.late_count and found.values() | sum('count') >= survey.late_count) -%}
        {%- set limit = none if is_full_refresh() else lookback_distance() if distance is none else distance -%}
        {%- set bounds = _bounds_within(arrivals, known, limit) -%}
        {%- for late in late_rows_by_partition(present_and_copied_rows(landing, arrivals, bounds)) -%}
            {%- do found.update({late.path: dict(late, intakes=(bounds | selectattr('path', 'eq', late.path) | first).intakes)}) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(found) -%}
{%- endmacro %}

{% macro _bounds_within(arrivals, known, distance) -%}
    {#- The bounds of the partitions down to a distance. The rows that resequencer__retain has removed must not look new. -#}
    {%- set bounds = [] -%}
    {%- for bound in known -%}{%- do bounds.append(dict(bound, lowest=position_below(bound.known, distance))) -%}{%- endfor -%}
    {%- set query -%}
        select
            file_path as path, any_value(known) as known,
            greatest(any_value(lowest), {{ 'null' if is_full_refresh() else 'max(if(has_rows, null, place)) + 1' }}) as lowest,
            slice(sort_array(collect_list(intake)), 1, 1001) as intakes
        from {{ arrivals }} as manifest
        inner join {{ table_bounds_relation(bounds) }} using (file_path)
        left join (select distinct intake, true as has_rows from {{ arrivals }} where kind in ('record', 'missed')) using (intake)
        where kind = 'file' and place >= coalesce(lowest, place)
        group by file_path
    {%- endset -%}
    {%- do return(all_rows(query) | sort(attribute='path', case_sensitive=true)) -%}
{%- endmacro %}

{% macro table_bounds_relation(bounds) -%}
    {#-
        The bounds of a table's partitions (new_table_ranges) as a relation: file_path, known, lowest, newest.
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
