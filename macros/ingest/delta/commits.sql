{% macro new_delta_commits(arrivals, landing, clock_us) -%}
    {#-
        The unread commits of a Delta table, in the form of new_landing_files. The last one stores where the next run continues.
        Each has its `version` and the `query` that reads it (delta/rows.sql), if it has rows. A first run reads the table as one commit.
    -#}
    {%- if not execute or is_never_built(landing.relation) -%}{%- do return([]) -%}{%- endif -%}
    {%- set relation, options = delta_relation(landing), lowercase_options(landing) -%}
    {%- set detail = run_query('describe detail ' ~ relation).rows[0] -%}
    {%- set table = {'relation': relation, 'location': detail['location'], 'newest': table_version(relation)} -%}
    {%- set first = _next_version(arrivals, detail['id'], landing) -%}
    {%- set first = options.startingversion | int if first is none and 'startingversion' in options else first -%}
    {%- if first == table.newest + 1 -%}{%- do return([]) -%}{%- endif -%}

    {%- set read = changed_delta_rows if reads_change_feed(landing) else added_delta_rows -%}
    {%- set commits = read(table, first) if first is not none and first <= table.newest else none -%}
    {%- if commits is none -%}
        {%- do _check_lost_versions(landing, table, first) if first is not none -%}
        {%- set commits = [{'version': table.newest, 'size': detail['sizeInBytes'] | int, 'query': all_delta_rows(landing, table)}] -%}
    {%- endif -%}
    {%- do commits.append({'version': table.newest}) if table.newest not in commits | map(attribute='version') -%}
    {%- set is_untimed = 'arrived_at' not in settings().columns and 'arrived_at' not in table_fields(relation) | map('lower') -%}
    {%- for commit in commits -%}
        {%- do commit.update(
            number=loop.index0, path=table.location ~ '@v' ~ commit.version ~ '-' ~ detail['id'][:8], next=commit.version + 1,
            size=commit.get('size', 0), modified_us=commit.get('modified_us') or clock_us, is_readable=true, is_untimed=is_untimed,
            plan={'state': {'table': detail['id']}},
        ) -%}
    {%- endfor -%}
    {%- do return(commits) -%}
{%- endmacro %}

{% macro _next_version(arrivals, id, landing) -%}
    {#- The first version of this table that no run has read, or none. A table is known by its id, so it may move. -#}
    {%- set read = dict(run_query(
        "select get_json_object(read_state, '$.table') as id, cast(max(place) as string) as next from " ~ arrivals
        ~ " where kind = 'file' group by id"
    ).rows | map('list')) if arrivals is not none else {} -%}
    {%- if read and id not in read -%}
        {%- do exceptions.warn(landing.setting ~ ' is another table than earlier runs have read. All its rows are new messages.') -%}
    {%- endif -%}
    {%- do return(read[id] | int if id in read else none) -%}
{%- endmacro %}

{% macro _check_lost_versions(landing, table, first) -%}
    {%- set problem = 'needs the changes of ' ~ table.relation ~ ' from version ' ~ first ~ ' on, and they cannot be read. ' ~ (
        'The newest version is ' ~ table.newest if first > table.newest else 'VACUUM or the log retention has probably removed them'
        ~ (', or the change data feed was off, or a column has changed' if reads_change_feed(landing))
    ) -%}
    {%- if lowercase_options(landing).get('failondataloss') != 'false' or first > table.newest -%}
        {%- do setting_error(
            landing.setting, problem, 'correct startingVersion, or restore the table' if first > table.newest else
            'restore the files, or set the option failOnDataLoss: false for one run.'
            ' That reads all current rows again, as if they had been sent again'
        ) -%}
    {%- endif -%}
    {%- do exceptions.warn(landing.setting ~ ' ' ~ problem ~ '. The run reads all current rows, because failOnDataLoss is false.') -%}
{%- endmacro %}

{% macro delta_relation(landing) -%}
    {#- The Delta table of a landing place, as Spark names it. Delta needs an absolute path. -#}
    {%- if landing.relation is not none -%}{%- do return(landing.relation) -%}{%- endif -%}
    {%- set is_absolute = modules.re.match('/|[\\w+.-]+:/', landing.path) -%}
    {%- do return('delta.' ~ quoted_name(landing.path if is_absolute else qualified_folder(landing, landing.path).path)) -%}
{%- endmacro %}

{% macro reads_change_feed(landing) -%}
    {%- do return(lowercase_options(landing).get('readchangefeed') == 'true') -%}
{%- endmacro %}

{% macro delta_fields(landing) -%}
    {#- The fields of a Delta table's records: {name: type}. -#}
    {%- set of_feed = {'_change_type': 'string', '_commit_version': 'bigint', '_commit_timestamp': 'timestamp'} -%}
    {%- do return(dict(table_fields(delta_relation(landing)), **(of_feed if reads_change_feed(landing) else {}))) -%}
{%- endmacro %}

{% macro check_delta_table(landing) -%}
    {#- Stops the run unless the landing place is a Delta table, with a change data feed if that is to be read. -#}
    {%- set relation = delta_relation(landing) -%}
    {%- set problem = query_error('select 1 from ' ~ relation) -%}
    {%- if problem is not none or table_version(relation) is none -%}
        {%- do setting_error(
            landing.setting, 'names ' ~ relation ~ ', which is not a Delta table' ~ (': ' ~ without_plan(problem) if problem),
            'name a Delta table or its folder. For a view or another table, use resequencer__arrivals_relation'
        ) -%}
    {%- elif reads_change_feed(landing) and table_properties(relation).get('delta.enableChangeDataFeed') | lower != 'true' -%}
        {%- do setting_error(
            landing.setting ~ '.options.readChangeFeed', 'is true, but the table has no change data feed',
            'run alter table ' ~ relation ~ ' set tblproperties (delta.enableChangeDataFeed = true)'
        ) -%}
    {%- endif -%}
{%- endmacro %}
