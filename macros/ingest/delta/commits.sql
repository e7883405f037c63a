{% macro new_delta_commits(arrivals, landing, clock_us) -%}
    {#-
        The unread commits of a Delta table, in the form of new_landing_files.
        The last one stores where the next run continues.
        Each has its `version` and the `query` that reads it (delta/rows.sql), if it has rows.
        A first run reads the table as one commit.
    -#}
    {%- if not execute or is_never_built(landing.relation) -%}
        {%- do return([]) -%}
    {%- endif -%}

    {%- set relation, positions = delta_relation(landing), _read_positions(arrivals) -%}
    {%- set table = {'relation': relation, 'copies': arrivals if positions and stores_all_rows(landing) else none} -%}

    {%- if is_delta_view(landing) -%}
        {%- set newest = max_partition_value(arrivals, 'ingest_batch') or 0 -%}
        {%- do table.update(id='view', location=relation, newest=newest) -%}
        {%- set commits = _unread_rows(table, relation) -%}
    {%- else -%}
        {%- set detail = run_query('describe detail ' ~ relation).rows[0] -%}
        {%- do table.update(id=detail['id'], location=detail['location'], newest=table_version(relation)) -%}
        {%- do table.update(size=detail['sizeInBytes'] | int, file_count=detail['numFiles'] | int) -%}
        {%- set commits = _unread_commits(landing, table, positions) -%}
    {%- endif -%}

    {%- do return(_commits_as_files(table, commits, clock_us)) -%}
{%- endmacro %}

{% macro _commits_as_files(table, commits, clock_us) -%}
    {#- The commits, with the fields that the manifest stores for a file. -#}
    {%- set is_untimed = commits
        and 'arrived_at' not in settings().columns
        and 'arrived_at' not in table_fields(table.relation) | map('lower') -%}

    {%- for commit in commits -%}
        {%- set state = {'table': table.id} -%}
        {%- set fields = commit.get('fields') or (table_fields(table.relation) if loop.last) -%}
        {%- do state.update(columns=fields | list, types=fields.values() | list) if fields -%}
        {%- do state.update(has_all_rows=true) if commit.has_all_rows -%}
        {%- do commit.update(
            number=loop.index0,
            path=table.location ~ '@v' ~ commit.version ~ '-' ~ table.id[:8],
            next=commit.version + 1,
            size=commit.get('size', 0),
            modified_us=commit.get('modified_us') or clock_us,
            is_readable=true,
            is_untimed=is_untimed,
            plan={'state': state},
        ) -%}
    {%- endfor -%}
    {%- do return(commits) -%}
{%- endmacro %}

{% macro _read_positions(arrivals) -%}
    {#-
        Where reading continues in each table: [{id, next, path}], the last read first.
        A table is known by its id, so it may move.
    -#}
    {%- if arrivals is none -%}
        {%- do return([]) -%}
    {%- endif -%}

    {%- set query -%}
        select to_json(struct(id, max(place) as next, max_by(file_path, intake) as path)) as position
        from (
            select *, coalesce(get_json_object(read_state, '$.table'), 'files') as id
            from {{ arrivals }}
            where kind = 'file'
        )
        group by id
        order by max(intake) desc
    {%- endset -%}
    {%- do return(fromjson('[' ~ run_query(query).rows | map('first') | join(',') ~ ']')) -%}
{%- endmacro %}

{% macro _unread_rows(table, rows_) -%}
    {#-
        The rows of which the lake has no copy, as one commit, or no commit if there is nothing to store.
        After a change of columns the commit has_all_rows, so that later runs compare in the new columns alone.
    -#}
    {%- set copies = stored_copies(table.copies, rows_) if table.copies is not none else {} -%}
    {%- set has_all_rows = copies.get('are_outdated', false) -%}
    {%- set query = rows_not_in(rows_, copies.get('rows'), table.newest, copies.get('partial'), has_all_rows) -%}
    {%- set count_query -%}
        select count(*) from ({{ query }})
    {%- endset -%}

    {%- set count = run_query(count_query).rows[0][0] | int -%}
    {%- if count -%}
        {%- do return([{'version': table.newest, 'count': count, 'query': query, 'has_all_rows': has_all_rows}]) -%}
    {%- endif -%}

    {#- A lake of an earlier release stores the types at once, before they can change. -#}
    {%- do return([{'version': table.newest}] if copies and not copies.are_typed and not has_all_rows else []) -%}
{%- endmacro %}

{% macro _unread_commits(landing, table, positions) -%}
    {%- set was_view = positions and positions[0].id == 'view' -%}
    {%- if was_view and table.copies is none -%}
        {%- do setting_error(
            landing.setting,
            'named a view in the last run',
            'run once without resequencer__retain, readChangeFeed and startingVersion'
        ) -%}
    {%- endif -%}

    {%- set first = none if was_view else _next_version(landing, table, positions) -%}
    {%- if first == table.newest + 1 -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- do allow_old_delta_versions(true) -%}

    {%- if was_view -%}
        {%- set commits = _unread_rows(table, table.relation ~ ' version as of ' ~ table.newest) -%}
    {%- else -%}
        {%- set read = changed_delta_rows if reads_change_feed(landing) else added_delta_rows -%}
        {%- set commits = read(table, first) if first is not none and first <= table.newest else none -%}
    {%- endif -%}

    {%- if commits is none -%}
        {%- do _check_lost_versions(landing, table, first) if first is not none -%}
        {%- set commits = [{'version': table.newest, 'size': table.size, 'query': all_delta_rows(landing, table)}] -%}
    {%- endif -%}

    {%- do commits.append({'version': table.newest}) if table.newest not in commits | map(attribute='version') -%}
    {%- do return(commits) -%}
{%- endmacro %}

{% macro _next_version(landing, table, positions) -%}
    {#- The first version of this table that no run has read. None stands for all current rows. -#}
    {%- set known = positions | selectattr('id', 'eq', table.id) | first -%}
    {%- if positions and positions[0] is not sameas known and _continues(table, positions[0]) -%}
        {%- do return(positions[0].next) -%}
    {%- elif known -%}
        {%- do return(known.next) -%}
    {%- endif -%}

    {%- set start = lowercase_options(landing).get('startingversion') -%}
    {%- if positions and (start is none or positions[0].id != 'files') -%}
        {%- do exceptions.warn(
            landing.setting ~ ' is another table than earlier runs have read. All its rows are new messages.'
        ) -%}
    {%- endif -%}
    {%- do return(start | int if start is not none else none) -%}
{%- endmacro %}

{% macro _continues(table, position) -%}
    {#-
        Whether a table is the one that was read, under a new id.
        `create or replace table` changes the id and continues the versions.
        The log shows which id the last read version had. If the log no longer reaches that far, the location decides.
    -#}
    {%- if position.id in ['files', 'view'] or position.next > table.newest -%}
        {%- do return(false) -%}
    {%- endif -%}

    {%- set last_read = '%020d.json' | format(position.next - 1) -%}
    {%- for files in [last_read, '*.json'] -%}
        {%- set query -%}
            select max_by(id, version) as id
            from (
                select version, get_json_object(value, '$.metaData.id') as id
                from {{ delta_log(table, files) }}
            )
            where id is not null and version < {{ position.next }}
        {%- endset -%}
        {%- set found = query_or_none(query) -%}
        {%- if found and found[0][0] -%}
            {%- do return(found[0][0] == position.id) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- do return(position.path.startswith(table.location ~ '@v')) -%}
{%- endmacro %}

{% macro _check_lost_versions(landing, table, first) -%}
    {%- set needs = 'needs the changes of ' ~ table.relation ~ ' from version ' ~ first
        ~ ' on, and they cannot be read. ' -%}
    {%- if first > table.newest -%}
        {%- do setting_error(
            landing.setting,
            needs ~ 'The newest version is ' ~ table.newest,
            'correct startingVersion, or restore the table'
        ) -%}
    {%- endif -%}

    {%- set problem = needs ~ table.get('problem', 'A file is missing') | trim('. ') -%}
    {%- if lowercase_options(landing).get('failondataloss') != 'false' -%}
        {%- do setting_error(
            landing.setting, problem,
            'make them readable. If they are gone, as after VACUUM, set the option failOnDataLoss: false for one run.'
            ' That reads all current rows again, as if they had been sent again'
        ) -%}
    {%- endif -%}
    {%- do exceptions.warn(
        landing.setting ~ ' ' ~ problem ~ '. The run reads all current rows, because failOnDataLoss is false.'
    ) -%}
{%- endmacro %}
