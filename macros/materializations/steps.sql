{% macro store_steps(number) -%}
    {#-
        Cuts the model's query into one statement per ephemeral step, and returns the remaining query. Spark's planning
        time grows with the square of a statement's length, and multiplies with each step that has several readers. A
        step becomes a temporary view. Its rows are stored first if its config has meta.store_rows: `always`, or
        `if_shared` for a step with several readers in this run. A step with random values is stored too, so that all
        readers get the same. `number` is the batch.
    -#}
    {%- set steps = _needed_steps() -%}
    {%- set own = run_cache().setdefault('steps', {}).setdefault(model.unique_id, []) -%}
    {%- set suffix = '_' ~ local_md5(invocation_id ~ model.unique_id)[:8] -%}
    {%- set inlines = model.extra_ctes and not has_session_to_itself() -%}

    {%- for step in steps[:-1] -%}
        {%- set query = _reading_views(step.sql, suffix, inlines) -%}
        {%- set view, store_rows = step.name ~ suffix, graph.nodes[step.id].config.meta.get('store_rows') -%}
        {%- if store_rows not in [none, 'always', 'if_shared'] -%}
            {%- do setting_error(
                'meta.store_rows of ' ~ step.id, 'is ' ~ store_rows | tojson, 'use always or if_shared'
            ) -%}
        {%- endif -%}

        {%- do own.append('view if exists ' ~ view) -%}
        {%- set is_random, paused = _has_random_values(query), _pause_inlining(query) -%}
        {%- set store_rows = 'if_shared' if is_random else store_rows -%}
        {%- if is_random or store_rows == 'always' or (store_rows and step.readers > 1) -%}
            {%- set identifier = this.identifier ~ '__step_' ~ number ~ suffix ~ '_' ~ loop.index -%}
            {%- set table = this.incorporate(path={'identifier': identifier}) -%}
            {%- set query = _step_without_rows(query) if is_empty_run() else query -%}
            {%- do adapter.dispatch('store_step', 'resequencer')(view, query, table, store_rows) -%}
            {%- if store_rows == 'if_shared' -%}
                {%- do log_progress('step ' ~ step.name.rpartition('__')[2] ~ ' is computed') -%}
            {%- endif -%}
        {%- else -%}
            {%- do _create_step_view(view, query) -%}
        {%- endif -%}
        {%- do override_spark_conf(dict.fromkeys(paused, 'true')) if paused -%}
    {%- endfor -%}

    {%- do _pause_inlining(steps[-1].sql) if model.extra_ctes -%}
    {%- do return(_reading_views(steps[-1].sql, suffix, inlines)) -%}
{%- endmacro %}

{% macro _step_without_rows(query) -%}
    select * from ({{ query }}
    ) limit 0
{%- endmacro %}

{% macro _create_step_view(view, query, ending='') -%}
    {%- set statement -%}
        create or replace temporary view {{ view }}{{ ending }} as {{ query }}
    {%- endset -%}
    {%- do create_view_of_model(statement, query, _model_of(view)) -%}
{%- endmacro %}

{% macro _model_of(view) -%}
    {%- do return(view.removeprefix('__dbt__cte__').rpartition('_')[0]) -%}
{%- endmacro %}

{% macro _has_random_values(query) -%}
    {#- Whether a query may give other values each time. A match in a text or a comment only costs time. -#}
    {%- set functions = 'uuid|rand|randn|random|randstr|uniform|shuffle|monotonically_increasing_id|tablesample' -%}
    {%- do return(modules.re.search('(?i)\\b(?:' ~ functions ~ ')\\s*[(]', query) is not none) -%}
{%- endmacro %}

{% macro _pause_inlining(query) -%}
    {#-
        Turns off the forced inlining of `with` clauses if a query needs that, and returns the names of the changed
        settings. Spark refuses to inline a recursive clause, and would draw random values once per reader.
    -#}
    {%- set name = 'spark.sql.legacy.inlineCTEInCommands' -%}
    {%- set is_needed = _has_random_values(query) or modules.re.search('(?i)\\brecursive\\b', query) -%}
    {%- do return(override_spark_conf({name: 'false'}) if is_needed and spark_conf(name) == 'true' else []) -%}
{%- endmacro %}

{% macro _reading_views(query, suffix, inlines) -%}
    {#- Each view has a suffix, because another model may have the same step in the same session. -#}
    {%- set query = simplified_query(modules.re.sub('(__dbt__cte__\\w+)', '\\1' ~ suffix, query)) -%}
    {%- do return(with_clause_inlined(query) if inlines and not _has_random_values(query) else query) -%}
{%- endmacro %}

{% macro _needed_steps() -%}
    {#-
        The steps that the model reads, each after its inputs, and then the model's own query: [{id, name, sql,
        readers}].
    -#}
    {%- set needed = [{'sql': model.compiled_code}] -%}
    {%- if model.extra_ctes -%}
        {#- dbt has put the steps after the query's first `with`, or has added that word. -#}
        {%- set head, _, tail = model.compiled_code.partition(model.extra_ctes | map(attribute='sql') | join(', ')) -%}
        {%- do needed[0].update(sql=head ~ tail[1:] if tail.startswith(',') else head.rpartition('with')[0] ~ tail) -%}
    {%- endif -%}

    {%- set read = _steps_read(needed[0].sql) -%}
    {%- for cte in model.extra_ctes | reverse -%}
        {%- set name, _, body = cte.sql.strip().partition(' as (') -%}
        {%- if name in read -%}
            {%- do needed.insert(0, {'id': cte.id, 'name': name, 'sql': body[:-1], 'readers': read.count(name)}) -%}
            {%- do read.extend(_steps_read(body)) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(needed) -%}
{%- endmacro %}

{% macro _steps_read(query) -%}
    {%- do return(modules.re.findall('-- depends_on:.*|(__dbt__cte__\\w+)', query)) -%}
{%- endmacro %}

{% macro default__store_step(view, query, table, store_rows) -%}
    {#-
        Writes a step to a scratch table. The table enters the catalog before it has files, so that a killed run leaves
        nothing unlisted.
    -#}
    {%- set rows_view = view ~ '_rows' -%}
    {%- set insertion -%}
        insert overwrite {{ table }} select * from {{ rows_view }}
    {%- endset -%}
    {%- set view_of_table -%}
        create or replace temporary view {{ view }} as select * from {{ table }}
    {%- endset -%}

    {%- do run_cache().steps[model.unique_id].extend(['view if exists ' ~ rows_view, 'table if exists ' ~ table]) -%}
    {%- do _create_step_view(view, query, ending='_rows') -%}
    {%- do run_query(adapter.dispatch('scratch_table_statement', 'resequencer')(table, rows_view)) -%}
    {%- do run_query(insertion) -%}
    {%- do run_query(view_of_table) -%}
{%- endmacro %}

{% macro sparksession__store_step(view, query, table, store_rows) -%}
    {#- The bundled adapter keeps the rows in Spark, without a table. -#}
    {%- do adapter.store_step(view, query, store_rows == 'always', _model_of(view)) if has_session()
        else default__store_step(view, query, table, store_rows) -%}
{%- endmacro %}

{% macro default__scratch_table_statement(table, view) -%}
    {#- Parquet needs no commit. -#}
    create table {{ table }} like {{ view }} using parquet
{%- endmacro %}

{% macro databricks__scratch_table_statement(table, view) -%}
    {#- Unity Catalog manages no Parquet tables. -#}
    create table {{ table }} using delta as select * from {{ view }} limit 0
{%- endmacro %}

{% macro simplified_query(query) -%}
    {#- The bundled adapter rewrites `with` clauses as subqueries, which Spark plans faster. -#}
    {%- do return(adapter.nest_steps(query) if adapter.type() == 'sparksession' else query) -%}
{%- endmacro %}

{% macro drop_steps(of_model=none) -%}
    {#- Drops the views and scratch tables that `store_steps` has made for a model, by default for this one. -#}
    {%- for made in run_cache().get('steps', {}).pop(of_model or model.unique_id, []) | reverse -%}
        {%- do run_query('drop ' ~ made) -%}
    {%- endfor -%}
    {%- do adapter.forget_steps() if adapter.type() == 'sparksession' -%}
{%- endmacro %}

{% macro scratch_tables(relation) -%}
    {#- The scratch tables that other runs have made for a table: {name: batch number}. -#}
    {%- set query -%}
        show tables in {{ relation.without_identifier() }} like {{ sql_text(relation.identifier ~ '__step_*') }}
    {%- endset -%}

    {%- set found = {} -%}
    {%- for row in run_query(query).rows -%}
        {%- set named = modules.re.search('__step_([0-9]+)_[0-9a-f]{8}_[0-9]+$', row[1]) -%}
        {%- do found.update({row[1]: named[1] | int}) if named -%}
    {%- endfor -%}
    {%- do return(found) -%}
{%- endmacro %}

{% macro drop_outdated_scratch_tables(tables) -%}
    {#-
        Drops the scratch tables of batches that are committed. Their run was killed, or can no longer commit. Others
        may be in use.
    -#}
    {%- set newest = max_partition_value(this, batch_column()) if tables else none -%}
    {%- for name, number in tables.items() if number <= (newest or 0) -%}
        {%- do run_query('drop table if exists ' ~ this.incorporate(path={'identifier': name})) -%}
    {%- endfor -%}
{%- endmacro %}
