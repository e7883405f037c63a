{% macro choose_file_readers(landing, files, manifest=none, clock_us=0) -%}
    {#-
        The files to load now, each with its reader. Without Python, and for large remote files, the reader is always
        SQL.
          reader  sql, python, or nobody if a changed file has no new record
          plan    the result of Python's survey (python/resequencer/reading/survey.py), or an empty mapping
          view    the temporary view with the records that Python reads
    -#}
    {%- set notices = {} -%}
    {%- set settled, to_survey = _split_files_for_survey(landing, files, manifest, clock_us, notices) -%}
    {%- set reader = _reader_settings(landing) if to_survey else none -%}
    {%- set surveyed = _survey_landing_files(landing, reader, to_survey, notices) if to_survey else [] -%}

    {%- set kept = settled + surveyed -%}
    {%- if kept | selectattr('reader', 'eq', 'sql') | list | length < files | length -%}
        {%- do files[0].place.update({'has_others': true}) -%}
    {%- endif -%}

    {%- do _create_python_record_views(landing, reader, surveyed) if surveyed -%}
    {%- for reason, paths in notices.items() -%}
        {%- do warn_of_unread_files(landing, reason, paths) -%}
    {%- endfor -%}
    {%- do return(kept | sort(attribute='path', case_sensitive=true)) -%}
{%- endmacro %}

{% macro _split_files_for_survey(landing, files, manifest, clock_us, notices) -%}
    {#-
        Returns two lists: the files whose reader is known without a survey, and the files for Python to survey.
        Adds the files that are not read to `notices`, {reason: paths}, for warn_of_unread_files.
    -#}
    {%- set settled, to_survey = [], [] -%}
    {%- set now_us = modules.datetime.datetime.now().timestamp() * 10 ** 6 -%}
    {%- for file in files -%}
        {%- set before = fromjson(file.known.state) if file.known and file.known.get('state') else none -%}
        {#- A fixed clock before the file's time would never get an hour past it. -#}
        {%- set age_us = (clock_us if clock_us >= file.modified_us | int else now_us) - file.modified_us | int -%}
        {%- set may_wait = age_us < 3600 * 10 ** 6 -%}
        {%- set is_waiting = before and file.known.is_same and before.waits and may_wait -%}
        {%- set is_local = file.place.folder.scheme == 'file' -%}
        {%- set is_surveyed = has_python() and (is_local or file.size | int <= 128 * 1024 * 1024) -%}

        {%- if file.known and not before -%}
            {%- do settled.append(dict(file, reader='nobody', plan={})) -%}
            {%- do notices.setdefault('moved_unchecked', []).append(file.path) -%}
        {%- elif before and not file.known.is_moved and (not is_surveyed or is_waiting) -%}
            {%- do notices.setdefault('waiting' if is_surveyed else 'changed', []).append(file.path) -%}
        {%- elif is_surveyed -%}
            {%- set state = _with_stored_count(landing, manifest, file, before) -%}
            {%- do to_survey.append(dict(file, before=state, may_wait=may_wait)) -%}
        {%- elif modules.re.search('(?i)[.](zip|xlsx|tgz|tar([.]\\w+)?)$', file.path) -%}
            {%- do notices.setdefault('archive', []).append(file.path) -%}
        {%- elif modules.re.search('[.](snappy|lz4)$', file.path) and landing.format not in ['parquet', 'avro'] -%}
            {%- do notices.setdefault('blocks', []).append(file.path) -%}
        {%- elif landing.get('protocol') -%}
            {%- do notices.setdefault('protocol', []).append(file.path) -%}
        {%- else -%}
            {%- do settled.append(dict(file, reader='sql', plan={})) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return((settled, to_survey)) -%}
{%- endmacro %}

{% macro _survey_landing_files(landing, reader, files, notices) -%}
    {#- Runs Python's survey, and returns the files to load, with reader and plan. Adds its findings to `notices`. -#}
    {%- set plans = adapter.survey_files(reader, files, _remote_file_contents(landing, files, skips_faulty=true)) -%}

    {%- set kept = [] -%}
    {%- for file in files -%}
        {%- set plan = plans.get(file.path) -%}
        {%- if plan is none -%}
            {%- do notices.setdefault('unavailable', []).append(file.path) -%}
        {%- elif file.known and file.known.is_same and plan.reader == 'nobody' and plan.state.waits -%}
            {%- do notices.setdefault('truncated', []).append(file.path) -%}
        {%- else -%}
            {%- do file.update({'reader': plan.reader, 'plan': plan}) -%}
            {%- do kept.append(file) -%}

            {%- set is_moved = file.known and file.known.is_moved -%}
            {%- do notices.setdefault('waiting', []).append(file.path) if plan.state.waits -%}
            {%- do notices.setdefault('replaced', []).append(file.path) if plan.is_replaced and not is_moved -%}
            {%- do notices.setdefault('moved', []).append(file.path) if is_moved and not plan.is_replaced -%}
            {%- do notices.setdefault('continued', []).append(file.path) if plan.is_continued -%}
            {%- for reason, name in plan.skipped -%}
                {%- do notices.setdefault(reason, []).append(file.path ~ '/' ~ printable(name)) -%}
            {%- endfor -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(kept) -%}
{%- endmacro %}

{% macro _create_python_record_views(landing, reader, files) -%}
    {#- Creates one temporary view per schema for the files that Python reads, and sets their `view`. -#}
    {%- set by_schema = {} -%}
    {%- for file in files if file.reader == 'python' -%}
        {%- do by_schema.setdefault(file.plan.schema, []).append(file) -%}
    {%- endfor -%}

    {%- for group in by_schema.values() -%}
        {%- set view = 'records_' ~ loop.index ~ '_of_' ~ landing.setting -%}
        {%- do adapter.read_files(view, reader, group, _remote_file_contents(landing, group)) -%}
        {%- for file in group -%}{%- do file.update({'view': view}) -%}{%- endfor -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _reader_settings(landing) -%}
    {#- The settings of the Python readers (python/resequencer/reading/model.py). -#}
    {%- set options = lowercase_options(landing) -%}
    {%- if landing.format == 'parquet' -%}
        {%- do options.update({'nanosaslong': spark_conf('spark.sql.legacy.parquet.nanosAsLong') or 'false'}) -%}
    {%- endif -%}

    {%- if landing.setting == 'resequencer__landing' -%}
        {%- set unmapped = canonical_columns() | reject('in', settings().columns) | list -%}
        {%- set mapped = mapped_field_names() + (
            ['_raw'] if modules.re.search('\\b_raw\\b', settings().columns.values() | join(' ')) else []
        ) -%}
    {%- else -%}
        {%- set unmapped, mapped = row_fields()[input_row_name()] | map('replace', '`', '') | list, [] -%}
    {%- endif -%}

    {%- do return({
        'format': landing.get('protocol') or landing.format,
        'options': options,
        'unmapped': unmapped,
        'mapped': mapped,
        'declared': schema_fields(landing.schema) | list if landing.schema is not none else [],
        'splits': landing.records is not none,
        'max_record_size': landing.max_record_size,
        'follows': not landing.read_once,
        'max_unpacked_size': landing.max_unpacked_size,
    }) -%}
{%- endmacro %}

{% macro _remote_file_contents(landing, files, skips_faulty=false) -%}
    {#-
        A query of file_path and content of remote files, which Python cannot open itself. None for local files.
        `skips_faulty` leaves out a file that cannot be fetched.
    -#}
    {%- if files[0].place.folder.scheme == 'file' -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- set reading = dict(landing, options=dict(landing.options, ignoreCorruptFiles=skips_faulty)) -%}
    select _metadata.file_path as file_path, content
    from {{ landing_relation('binaryFile', reading, files) }}
    where _metadata.file_path in ({{ file_paths(files) }})
{%- endmacro %}

{% macro _with_stored_count(landing, manifest, file, state) -%}
    {#-
        A file's state, with the number of records that are really stored. Spark also reads lines that were appended
        after the survey.
    -#}
    {%- if not state or not state.is_read_by_sql or landing.records is not none or file.size | int <= state.size -%}
        {%- do return(state) -%}
    {%- endif -%}

    {%- set query -%}
        select count(*) from {{ manifest }} where kind = 'record' and intake = {{ file.known.intake }}
    {%- endset -%}
    {%- set stored = run_query(query).rows[0][0] | int -%}
    {%- do return(dict(state, count=[state['count'], stored] | max)) -%}
{%- endmacro %}

{% macro mark_untimed_files(landing, files) -%}
    {#-
        Sets is_untimed on the files in which no record has arrived_at, unless that column is mapped. Their records
        arrive with the file. Each member of an archive counts as a file. If the members differ, the archive gets
        `stretches` instead (_time_stretches).
    -#}
    {%- set doubtful = {} -%}
    {%- for file in files if 'arrived_at' not in settings().columns -%}
        {%- do doubtful.update({file.path: file}) if file.reader != 'nobody' and not file.plan.get('has_time') -%}
    {%- endfor -%}

    {%- set untimed = [] -%}
    {%- if landing.format == 'text' -%}
        {%- for file in doubtful.values() -%}{%- do file.update(is_untimed=true) -%}{%- endfor -%}
        {%- do untimed.extend(doubtful) -%}
    {%- elif doubtful -%}
        {%- for path, json in run_query(_time_stretches(landing, doubtful.values() | list)).rows -%}
            {%- set stretches = fromjson(json) -%}
            {%- set is_mixed = stretches | length > 1 -%}
            {%- do doubtful[path].update({'stretches': stretches} if is_mixed else {'is_untimed': true}) -%}
            {%- do untimed.append(path ~ (' (some members)' if is_mixed)) -%}
        {%- endfor -%}
    {%- endif -%}

    {%- do warn_of_unread_files(landing, 'untimed', untimed) if untimed -%}
{%- endmacro %}

{% macro _time_stretches(landing, files) -%}
    {#-
        A query with one row per file that lacks arrived_at, wholly or in some members. `stretches` is a JSON list of
        {place, is_untimed}, with an entry for the first record and for each change.
    -#}
    {%- set archives, by_member = [], [] -%}
    {%- for file in files -%}
        {%- do archives.append(file) if file.plan and file.plan.state.member_filters -%}
    {%- endfor -%}

    {%- for file in files -%}
        {%- set needs_members = archives and file.reader == 'python' -%}
        {%- do by_member.append(dict(file, view=file.view ~ '_by_member') if needs_members else file) -%}
    {%- endfor %}
    with records as (
        select
            file_path,
            {%- if archives %}
            if(file_path in ({{ file_paths(archives) }}), line, 0) as member,
            place as place,
            {%- else %}
            0 as member,
            0 as place,
            {%- endif %}
            make_valid_utf8(coalesce(record_json, raw_record)) as json
        from ({{ landing_records(landing, by_member) }})
    ),

    members as (
        select
            file_path,
            min(place) as place,
            not bool_or(
                contains(lower(json), 'arrived_at')
                and coalesce(exists(map_entries(from_json(json, 'map<string,string>')),
                    field -> lower(field.key) = 'arrived_at' and field.value <> ''), false)
            ) as is_untimed
        from records
        where endswith(rtrim(json), '}')
        group by file_path, member
    )

    select
        file_path,
        to_json(sort_array(collect_list(struct(place, is_untimed)))) as stretches
    from (select *, lag(is_untimed) over (partition by file_path order by place) as was_untimed from members)
    where is_untimed is distinct from was_untimed
    group by file_path
    having bool_or(is_untimed)
    order by file_path
{%- endmacro %}

{% macro is_in_untimed_member(files, path, place) -%}
    {#-
        SQL for whether a record's member has no arrived_at. It is null unless the members of its archive differ
        (mark_untimed_files).
    -#}
    {%- set mixed = files | selectattr('stretches', 'defined') | list -%}
    {%- if not mixed -%}
        {%- do return('null') -%}
    {%- endif -%}

    case {{ path }}
        {%- for file in mixed %}
        when {{ sql_text(file.path) }} then case
            {%- for stretch in file.stretches | reverse %}
            when {{ place }} >= {{ stretch.place }} then {{ stretch.is_untimed | lower }}
            {%- endfor %}
        end
        {%- endfor %}
    end
{%- endmacro %}
