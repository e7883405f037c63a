{% macro delta_records(commits) -%}
    {#-
        The rows of commits (new_delta_commits) in the form of landing_records.
        Each commit's query gives version, place and raw_record. A commit that has_all_rows comes alone, and adds kind.
    -#}
    {%- set queries = commits | selectattr('query') | map(attribute='query') | unique(case_sensitive=true) | list -%}
    {%- if not queries -%}
        {%- do return(no_records()) -%}
    {%- endif -%}

    select /*+ broadcast(commits) */
        file_path, place, raw_record, cast(null as string) as record_json{{ ', kind' if commits[0].has_all_rows }}
    from (
        {%- for query in queries %}
        {{ query }}
        {{ 'union all' if not loop.last }}
        {%- endfor %}
    ) as rows_
    inner join (
        values
        {%- for commit in commits %}
        ({{ commit.version }}, {{ sql_text(commit.path) }}){{ ',' if not loop.last }}
        {%- endfor %}
    ) as commits (version, file_path) using (version)
{%- endmacro %}

{% macro all_delta_rows(landing, table) -%}
    {#-
        The query of a table's current rows, in the order in which their files were written.
        In a change data feed they count as inserted.
    -#}
    {%- set record -%}
        {%- if reads_change_feed(landing) -%}
        struct(*, 'insert' as _change_type, {{ table.newest }} as _commit_version, now() as _commit_timestamp)
        {%- else -%}
        struct(*)
        {%- endif -%}
    {%- endset -%}
    {%- set rows_ = table.relation ~ ' version as of ' ~ table.newest -%}
    {#- A column of that name hides Spark's own _metadata. -#}
    {%- set file = '__metadata' if '_metadata' in table_fields(table.relation) | map('lower') else '_metadata' -%}

    select {{ table.newest }} as version, monotonically_increasing_id() as place, raw_record
    from (
        {%- if table.newest > 0 and table.file_count > 1 %}
        select /*+ broadcast(added) */ raw_record
        from (
            select
                {{ as_json(record) }} as raw_record,
                {{ file }}.file_name,
                {{ file }}.file_modification_time as written_at,
                {{ file }}.file_block_start as block,
                monotonically_increasing_id() as scanned
            from {{ rows_ }}
        ) as rows_
        left join ({{ _delta_file_versions(table) }}) as added using (file_name)
        -- The log no longer names the oldest files, and a catalog may forbid reading it.
        order by version nulls first, if(version is null, written_at, null), file_name, block, scanned
        {%- else %}
        select {{ as_json(record) }} as raw_record from {{ rows_ }}
        {%- endif %}
    )
{%- endmacro %}

{% macro _delta_file_versions(table) -%}
    {#- A query of the version that added each file. It names no file if the log cannot be read. -#}
    {%- set actions = delta_log(table, '*.json') -%}
    select
        substring_index(get_json_object(value, '$.add.path'), '/', -1) as file_name,
        min(version) as version
    {%- if query_error('select 1 from ' ~ actions) is none %}
    from {{ actions }}
    {%- else %}
    from (select 0 as version, '' as value)
    {%- endif %}
    group by 1
{%- endmacro %}

{% macro delta_log(table, files) -%}
    {#- A relation of the actions in the log files that match a glob: version, and the action's JSON as `value`. -#}
    (
        select cast(left(_metadata.file_name, 20) as bigint) as version, value
        from text.{{ quoted_name(_escaped(table.location) ~ '/_delta_log/' ~ files) }}
        where _metadata.file_name not like '%compacted%'
    )
{%- endmacro %}

{% macro changed_delta_rows(table, first) -%}
    {#- The commits from `first` on that have rows in the change data feed, or none if it cannot be read. -#}
    {%- set changes -%}
        from table_changes({{ sql_text(table.relation) }}, {{ first }}, {{ table.newest }})
        where _change_type <> 'update_preimage'
    {%- endset -%}

    {%- set counts_query -%}
        select _commit_version as version, unix_micros(max(_commit_timestamp)) as us, count(*) as n
        {{ changes }}
        group by 1
        order by 1
    {%- endset -%}
    {%- set counts = query_delta_history(table, counts_query) -%}
    {%- if counts is none -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- set query -%}
        select
            _commit_version as version,
            monotonically_increasing_id() as place,
            {{ as_json('struct(*)') }} as raw_record
        {{ changes }}
    {%- endset -%}

    {%- set commits = [] -%}
    {%- for version, us, count in counts -%}
        {%- do commits.append({
            'version': version | int, 'modified_us': us | int, 'count': count | int, 'query': query,
        }) -%}
    {%- endfor -%}
    {%- do return(commits) -%}
{%- endmacro %}

{% macro added_delta_rows(table, first) -%}
    {#-
        The commits from `first` on that have added rows, or none if they cannot be read.
        An append is read from its files, whatever the table's size.
        A commit that also removes rows is compared with the version before it. So is any commit with column mapping.
    -#}
    {%- set logged = _logged_commits(table, first) -%}
    {%- if logged is none -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- if 'UPDATE' in logged | map(attribute='operation') -%}
        {%- do exceptions.warn(
            table.relation ~ ' has updated rows. They are no new messages, unless you set the option readChangeFeed.'
        ) -%}
    {%- endif -%}

    {%- set commits = logged | selectattr('files')
        | rejectattr('operation', 'in', ['DELETE', 'UPDATE', 'RESTORE']) | list -%}
    {%- set is_mapped = table_properties(table.relation).get('delta.columnMapping.mode', 'none') != 'none' -%}
    {%- do _mark_refilling_commits(table, commits, logged) -%}

    {#- A later overwrite may have dropped columns that the appended files have. -#}
    {%- set replaces_columns = logged | selectattr('replaces_columns') | list -%}
    {%- set appends = [] if is_mapped or replaces_columns else commits | selectattr('is_append') | list -%}
    {%- set appended_rows = _rows_of_files(table, appends) if appends else none -%}

    {%- for commit in commits -%}
        {%- do commit.update(
            query=appended_rows if appends and commit.is_append else _new_rows_of_version(table, commit, loop.first)
        ) -%}
        {%- if commit.query is none -%}
            {%- do return(none) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(commits) -%}
{%- endmacro %}

{% macro _mark_refilling_commits(table, commits, logged) -%}
    {#- An append to a table that an overwrite has emptied is compared with the last version that wrote rows. -#}
    {%- set overwrites = logged | selectattr('is_overwrite') | map(attribute='version') | list -%}

    {%- for commit in commits -%}
        {%- set previous_version = 0 if loop.first else loop.previtem.version -%}
        {%- set follows_overwrite = overwrites | select('gt', previous_version) | select('le', commit.version) | list -%}
        {%- if commit.is_append and follows_overwrite -%}
            {%- set version = _last_filled_version(table, commit.version, loop.first) -%}
            {%- do commit.update(is_append=false, compared_with=version) if version is not none -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _logged_commits(table, first) -%}
    {#-
        The commits in the table's log, with the files that they add, or none if one is missing.
        OPTIMIZE changes no data, so it adds none.
    -#}
    {%- set names = [] -%}
    {%- for version in range(first, table.newest + 1) -%}
        {%- do names.append('%020d.json' | format(version)) -%}
    {%- endfor -%}

    {%- set query -%}
        select to_json(struct(
            version,
            max(commitInfo.operation) as operation,
            max(commitInfo.timestamp) * 1000 as modified_us,
            sum(if(add.dataChange, add.size, 0)) as size,
            count_if(
                remove.dataChange or add.deletionVector is not null or add.path rlike '^([a-z0-9]+:)?/'
            ) = 0 as is_append,
            count_if(
                commitInfo.operation like '%REPLACE TABLE%' or commitInfo.operationParameters.mode = 'Overwrite'
            ) > 0 as is_overwrite,
            count_if(remove.dataChange) > 0 and count(metaData) > 0 as replaces_columns,
            collect_list(
                if(add.dataChange, struct({{ decoded_path('add.path') }} as path, add.partitionValues as partition), null)
            ) as files
        )) as logged
        from (
            select
                version,
                inline(array(from_json(value, '
                    commitInfo struct<operation: string, timestamp: bigint, operationParameters: struct<mode: string>>,
                    metaData string, remove struct<dataChange: boolean>,
                    add struct<path: string, size: bigint, dataChange: boolean, partitionValues: string, deletionVector: string>
                ')))
            from {{ delta_log(table, '{' ~ names | join(',') ~ '}') }}
        )
        group by version
        order by version
    {%- endset -%}

    {%- set commits = fromjson('[' ~ (query_delta_history(table, query) or []) | map('first') | join(',') ~ ']') -%}
    {%- do return(commits if commits | length == names | length else none) -%}
{%- endmacro %}

{% macro _rows_of_files(table, commits) -%}
    {#- The query of the rows in the files that commits have appended, or none if a file is gone. -#}
    {%- set files = commits | sum('files', start=[]) -%}
    {%- set fields = table_fields(table.relation) -%}
    {%- set partition_names = fromjson(files[0].get('partition', '{}')) | map('lower') | list -%}

    {%- set file_count = _create_appended_view(table, files, fields, partition_names) -%}
    {%- if file_count != files | length -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- set scheme_and_host = '^[^:]+:(?://[^/]*)?' -%}
    {%- set depth = modules.re.sub(scheme_and_host, '', table.location).count('/') -%}
    {%- set folder = scheme_and_host ~ '(?:/[^/]+){' ~ depth ~ '}/' -%}

    select /*+ broadcast(added) */
        coalesce(added.version, raise_error('No commit names the file ' || rows_._file)) as version,
        monotonically_increasing_id() as place,
        {{ as_json(_appended_record(fields, partition_names)) }} as raw_record
    from (select *, input_file_name() as _file from resequencer_appended) as rows_
    left join (
        values
        {%- for commit in commits -%}
        {%- for file in commit.files %}
        ({{ commit.version }}, {{ sql_text(file.path) }}, {{ sql_text(file.get('partition')) }})
        {{- ',' if file is not sameas files[-1] }}
        {%- endfor -%}
        {%- endfor %}
    ) as added (version, path, partition)
        on regexp_replace({{ decoded_path('rows_._file') }}, {{ sql_text(folder) }}, '') = added.path
{%- endmacro %}

{% macro _create_appended_view(table, files, fields, partition_names) -%}
    {#- Creates the view resequencer_appended, and returns how many of the files exist, or none after an error. -#}
    {%- set names = _escaped(files | map(attribute='path') | join('\n')).replace('\n', ',') -%}
    {%- set glob = _escaped(table.location) ~ '/{' ~ names ~ '}' -%}

    {#- A glob skips missing files. The view fixes its list of files, so they are counted after it is made. -#}
    {%- set count_query -%}
        select count(*) as n from binaryFile.{{ quoted_name(glob) }} with (recursiveFileLookup 'true')
    {%- endset -%}
    {%- set script -%}
        create or replace temporary view resequencer_appended (
            {%- for name, type in fields.items() if name | lower not in partition_names %}
            {{ quoted_name(name) }} {{ type }}{{ ',' if not loop.last }}
            {%- endfor %}
        )
        using parquet
        options (
            path {{ sql_text(glob) }},
            recursiveFileLookup 'true',
            ignoreMissingFiles 'false',
            ignoreCorruptFiles 'false'
        );
        {{ count_query }}
    {%- endset -%}

    {%- set rows = query_or_none(script) -%}
    {%- if rows is none -%}
        {#- This notes the cause in table.problem. -#}
        {%- do query_delta_history(table, count_query) -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- do return(rows[0][0] | int) -%}
{%- endmacro %}

{% macro _appended_record(fields, partition_names) -%}
    {#- SQL for an appended row as a struct. Partition values are only in the log. -#}
    {%- set partition -%}
        from_json(added.partition, 'map<string,string>')
    {%- endset -%}

    struct(
        {%- for name, type in fields.items() %}
        {%- if name | lower in partition_names %}
        cast(nullif({{ map_field(partition, sql_text(name)) }}, '') as {{ type }}) as {{ quoted_name(name) }}
        {%- else %}
        rows_.{{ quoted_name(name) }}
        {%- endif %}{{ ',' if not loop.last }}
        {%- endfor %}
    )
{%- endmacro %}

{% macro _last_filled_version(table, version, is_first) -%}
    {#-
        If the table was empty before this version, as after `dbt run --empty`: the last version that wrote rows.
        Otherwise none.
    -#}
    {%- set query -%}
        select 1 as n from {{ table.relation }} version as of {{ version - 1 }} limit 1
    {%- endset -%}
    {%- if query_or_none(query) -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- for commit in run_query('describe history ' ~ table.relation).rows if commit['version'] < version -%}
        {%- if modules.re.search('numOutputRows\\W+[1-9]', commit['operationMetrics'] | string) -%}
            {%- set rows_ = table.relation ~ ' version as of ' ~ commit['version'] -%}
            {%- set is_comparable = (is_first and table.copies is not none) or _has_all_files(table, rows_) -%}
            {%- do return(commit['version'] | int if is_comparable else none) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro _new_rows_of_version(table, commit, is_first) -%}
    {#-
        The query of the rows that a version has and the one before it lacks, or none if they cannot be read.
        The version before the first commit was read already. So if it is gone, the lake's copies can replace it.
    -#}
    {%- set current = table.relation ~ ' version as of ' ~ commit.version -%}
    {%- set earlier_version = commit.get('compared_with', commit.version - 1) -%}
    {%- set earlier = table.relation ~ ' version as of ' ~ earlier_version if commit.version else none -%}

    {%- if not _has_all_files(table, current) -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- do commit.update(fields=table_fields(current)) -%}
    {%- if earlier is none or _has_all_files(table, earlier) -%}
        {%- do return(rows_not_in(current, earlier, commit.version)) -%}
    {%- elif is_first and table.copies is not none -%}
        {%- set copies = stored_copies(table.copies, current) -%}
        {%- do return(rows_not_in(current, copies.rows, commit.version, copies.partial)) -%}
    {%- endif -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro _has_all_files(table, rows_) -%}
    {#- The query opens each file. Delta would answer a count from its log. -#}
    {%- set query -%}
        select max(file) as file from (select input_file_name() as file from {{ rows_ }})
    {%- endset -%}
    {%- do return(query_delta_history(table, query) is not none) -%}
{%- endmacro %}

{% macro _escaped(path) -%}
    {#- A glob that matches only this path. -#}
    {%- do return(modules.re.sub('([\\\\{}*?,\\[\\]])', '\\\\\\1', path)) -%}
{%- endmacro %}
