{% macro register_stored_tables() -%}
    {#-
        Registers the Delta tables that lie in the warehouse but are missing from the catalog. That is the case when the metastore is new,
        or when a first run was killed between its commit and the catalog entry. They would otherwise count as new.
    -#}
    {%- set missing = [] -%}
    {%- for node in stored_nodes() -%}
        {%- set relation = api.Relation.create(database=node.database, schema=node.schema, identifier=node.alias) -%}
        {%- if load_relation(relation) is none -%}
            {%- do missing.append((relation, location_root_of(node))) -%}
        {%- endif -%}
    {%- endfor -%}
    {#- Most lakes never have this table, so it is looked for only beside another. It comes first, in case the run is killed. -#}
    {%- if missing and load_relation(set_aside_table()) is none -%}
        {%- do missing.insert(0, (set_aside_table(), none)) -%}
        {%- do missing.insert(0, (set_aside_table(), ledger_location_root())) if ledger_location_root() -%}
    {%- endif -%}
    {%- for relation, location_root in missing -%}
        {%- set roots = [location_root] if location_root else cached('schema_folders', _schema_folders, [relation.without_identifier()]) -%}
        {%- for root in roots if load_relation(relation) is none -%}
            {%- do _register_table(relation, root ~ '/' ~ (relation.identifier if location_root else relation.identifier | lower)) -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _register_table(relation, folder) -%}
    {#-
        Registers the Delta table in a folder, if there is one. Only an answer that says "no table" counts as none: any other error stops
        the run.
    -#}
    {%- set problem = query_error('select 1 from delta.' ~ quoted_name(folder)) -%}
    {%- if problem is none -%}
        {%- do run_query('create table if not exists ' ~ relation ~ ' using delta location ' ~ sql_text(folder)) -%}
        {%- do adapter.cache_added(relation.incorporate(type='table', is_delta=true)) -%}
        {%- do log(
            'resequencer: The catalog did not list ' ~ relation ~ '. The table in ' ~ folder ~ ' is registered again, with all its rows.',
            info=true
        ) -%}
    {%- elif _lacks_commit(problem) -%}
        {%- do run_cache().update({'unfinished ' ~ relation: folder}) -%}
    {%- elif not problem.startswith(('[PATH_NOT_FOUND]', '[DELTA_PATH_DOES_NOT_EXIST]')) -%}
        {%- do setting_error(
            'The catalog', 'does not list ' ~ relation ~ ', and its folder ' ~ folder ~ ' cannot be read as a Delta table: ' ~ problem,
            'restore the catalog (the metastore), or make the folder readable. Nothing has been written'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro has_unfinished_folder(relation) -%}
    {#- Whether the folder of a missing table had no commit at the start of this run, and still has none. -#}
    {%- set folder = run_cache().get('unfinished ' ~ relation) -%}
    {%- do return(folder is not none and _lacks_commit(query_error('select 1 from delta.' ~ quoted_name(folder)) or '')) -%}
{%- endmacro %}

{% macro _lacks_commit(problem) -%}
    {%- do return(problem.startswith(('[DELTA_MISSING_DELTA_TABLE]', '[DELTA_TABLE_NOT_FOUND]'))) -%}
{%- endmacro %}

{% macro _schema_folders(schema) -%}
    {#-
        The folder in which Spark creates the tables of a schema, as a list. Some catalogs report it percent-encoded and others do not, so
        the list has both readings where they differ. It is empty if the schema does not exist: then no model of it is selected.
    -#}
    {#- Unity Catalog names its folders itself, and forbids reading them by path. -#}
    {%- if (adapter.type() != 'databricks' or schema.database == 'hive_metastore') and schema_exists(schema) -%}
        {%- for row in run_query('describe schema ' ~ schema).rows if row[0] == 'Location' and row[1] -%}
            {%- set decoded = run_query('select ' ~ decoded_path(sql_text(row[1]))).rows[0][0] if '%' in row[1] else row[1] -%}
            {%- do return([decoded, row[1]] | unique(case_sensitive=true) | list) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do return([]) -%}
{%- endmacro %}

{% macro check_lake_location() -%}
    {#-
        Stops the run if a lake was copied or moved with its metastore, which still names the old folders. SQL cannot change the location
        of a schema in Hive 2. The bundled adapter has corrected the local folders in an embedded metastore by now (metastore.py).
    -#}
    {%- if adapter.type() not in ['spark', 'sparksession'] -%}{%- do return('') -%}{%- endif -%}
    {%- set ledger = model_relation('resequencer__ledger') -%}
    {%- set table = ledger or model_relation('resequencer__arrivals') -%}
    {%- do _check_warehouse(table) if table is not none -%}
    {%- do _check_location_root(ledger) if ledger is not none and ledger_location_root() -%}
{%- endmacro %}

{% macro _check_warehouse(table) -%}
    {%- set warehouse = (spark_conf('spark.sql.warehouse.dir') or '').rstrip('/') -%}
    {%- set own = warehouse ~ '/' ~ table.schema | lower ~ '.db' -%}
    {%- set listed = _schema_folders(table.without_identifier()) if ':/' in warehouse else [] -%}

    {%- if listed and plain_location(own) not in [plain_location(listed[0]), plain_location(listed[-1])]
        and query_error('select 1 from delta.' ~ quoted_name(own ~ '/' ~ table.identifier | lower)) is none -%}
        {%- do _refuse_copy(own, listed[0], can_follow=own.startswith('file:') and listed[0].startswith('file:')) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_location_root(ledger) -%}
    {%- set folder = table_in_root(graph.nodes['model.resequencer.resequencer__ledger']) -%}
    {%- if folder and table_location(folder) != table_location(ledger) -%}
        {%- do _refuse_copy(table_url(folder), table_url(ledger), can_follow=false) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _refuse_copy(own, listed, can_follow) -%}
    {%- do setting_error(
        'The lake', 'has been copied or moved to ' ~ own ~ ', but its catalog still names ' ~ listed,
        ('call resequencer status --target embedded once, which corrects the catalog. Or ' if can_follow else '')
        ~ "remove the metastore's folder from the copy, and the next run registers the tables again. Nothing has been written"
    ) -%}
{%- endmacro %}

{% macro check_no_table_lost(ledger, last) -%}
    {#-
        Stops the run if the ledger has read from a table that is in neither the catalog nor the warehouse. A new table would count its
        ingests or batches from 1, and the ledger would skip them as already read. A full refresh builds the MessageBox again.
    -#}
    {%- for name, read_to in {
        'resequencer__arrivals': none if is_read_in_place(last.arrivals_by) else last.arrivals_to,
        'resequencer__inputs': last.inputs_to,
        'resequencer__messagebox': none if is_full_refresh() else last.routed_to,
    }.items() -%}
        {%- if read_to is not none and 'model.resequencer.' ~ name in graph.nodes and readable_relation(name) is none -%}
            {%- do setting_error(
                'The catalog', 'does not list ' ~ name ~ ', and the warehouse has no such table, but ' ~ ledger ~ ' has read from it',
                'restore that table. To start again without it, drop the ledger and delete its folder. Nothing has been written'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}
