{% macro delta_relation(landing) -%}
    {#- The Delta table of a landing place, as Spark names it. Delta needs an absolute path. -#}
    {%- if landing.relation is not none -%}
        {%- do return(landing.relation) -%}
    {%- endif -%}

    {%- set is_absolute = modules.re.match('/|[\\w+.-]+:/', landing.path) -%}
    {%- set path = landing.path if is_absolute else qualified_folder(landing, landing.path).path -%}
    {%- do return('delta.' ~ quoted_name(path)) -%}
{%- endmacro %}

{% macro reads_change_feed(landing) -%}
    {%- do return(lowercase_options(landing).get('readchangefeed') == 'true') -%}
{%- endmacro %}

{% macro delta_fields(landing) -%}
    {#- The fields of a Delta table's records: {name: type}. -#}
    {%- set of_feed = {'_change_type': 'string', '_commit_version': 'bigint', '_commit_timestamp': 'timestamp'} -%}
    {%- do return(dict(table_fields(delta_relation(landing)), **(of_feed if reads_change_feed(landing) else {}))) -%}
{%- endmacro %}

{% macro with_delta_bytes(landing, known, is_first) -%}
    {#-
        The known fields, {name: type}, and the table's columns in use that hold bytes.
        A rebuilt model may have cast them to text.
    -#}
    {%- set fields = dict(known, **{bytes_as_text_mark(): 'boolean'}) if is_first else known.copy() -%}
    {%- set used = mapped_field_names() + canonical_columns() -%}

    {%- for column, type in delta_fields(landing).items() -%}
        {%- for name in used if name | lower == column | lower and (type == 'binary' or known.get(name) == 'binary') -%}
            {%- do fields.update({name: type}) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}

{% macro check_delta_table(landing) -%}
    {#-
        Stops the run unless the landing place is a view or a Delta table, with a change data feed if that is to be
        read.
    -#}
    {%- set relation = delta_relation(landing) -%}
    {%- set problem = query_error('select 1 from ' ~ relation) -%}

    {%- if problem is none and is_delta_view(landing) -%}
        {%- do setting_error(
            landing.setting,
            'names a view, which cannot be combined with resequencer__retain, readChangeFeed or startingVersion',
            'materialize it as a Delta table, or use resequencer__arrivals_relation with a cursor'
        ) if not stores_all_rows(landing) -%}
    {%- elif problem is not none or table_version(relation) is none -%}
        {%- do setting_error(
            landing.setting,
            'names ' ~ relation ~ ', which is not a Delta table' ~ (': ' ~ without_plan(problem) if problem),
            'name a Delta table or its folder. Give a model file_format: delta.'
            ' For another table, use resequencer__arrivals_relation'
        ) -%}
    {%- elif reads_change_feed(landing)
        and table_properties(relation).get('delta.enableChangeDataFeed') | lower != 'true' -%}
        {%- do setting_error(
            landing.setting ~ '.options.readChangeFeed', 'is true, but the table has no change data feed',
            'run alter table ' ~ relation ~ ' set tblproperties (delta.enableChangeDataFeed = true)'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro is_delta_view(landing) -%}
    {#- Whether the landing place is a view. A view has no commits, so each run compares it with the stored rows. -#}
    {%- set described = cached_rows('describe extended ' ~ landing.relation) if landing.relation is not none else [] -%}
    {%- do return(described | selectattr(0, 'eq', 'Type') | selectattr(1, 'eq', 'VIEW') | list | length > 0) -%}
{%- endmacro %}

{% macro stores_all_rows(landing) -%}
    {#- Whether resequencer__arrivals keeps a copy of every row that the source has had. -#}
    {%- set skips_versions = lowercase_options(landing).get('startingversion', 0) | int > 0 -%}
    {%- do return(settings().retain_us is none and not reads_change_feed(landing) and not skips_versions) -%}
{%- endmacro %}

{% macro allow_old_delta_versions(is_allowed) -%}
    {#-
        Delta refuses a version that is older than VACUUM's retention, even if all its files exist.
        A missing file still fails the query.
    -#}
    {%- set name = 'spark.databricks.delta.vacuum.enforceTimeTravelWithinDeletedFileRetentionDuration' -%}
    {%- if execute and settings().landing.format == 'delta' -%}
        {%- do override_spark_conf({name: 'false'}) if is_allowed else restore_spark_conf([name]) -%}
    {%- endif -%}
{%- endmacro %}

{% macro query_delta_history(table, query) -%}
    {#-
        The rows of a query over a table's earlier versions.
        If Spark cannot find them, it gives none and notes why in `table.problem`.
        Any other error while reading stops the run with Spark's message.
    -#}
    {%- set rows = query_or_none(query) -%}
    {%- if rows is not none -%}
        {%- do return(rows) -%}
    {%- endif -%}

    {%- set problem = query_error(query) -%}
    {%- if problem is none -%}
        {%- set script -%}
            begin
                declare exit handler for FAILED_READ_FILE.FILE_NOT_EXIST begin select true as is_file_missing; end;
                {{ query }};
            end
        {%- endset -%}
        {%- set answer = run_query(script) -%}
        {%- if 'is_file_missing' not in answer.column_names -%}
            {%- do return(answer.rows) -%}
        {%- endif -%}
    {%- endif -%}

    {%- do table.update(problem=without_plan(problem)) if problem -%}
    {%- do return(none) -%}
{%- endmacro %}
