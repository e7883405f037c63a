{#-
    Several schemas can have the same location_root, and would then write the same tables. So a table in a location_root stores
    its schema and a hash of its folder as properties. A copy or a clone has those too, but lies in another folder, so it has no owner yet.
-#}

{% macro check_owners() -%}
    {#- Stops the run if it would write a table of another schema. Notes the tables of this schema that store no owner yet. -#}
    {%- for node in stored_nodes() if location_root_of(node) -%}
        {%- set table, folder = model_relation(node.name), table_in_root(node) -%}
        {%- if folder and (table is none or table_location(table) == table_location(folder)) -%}
            {%- set stored = _stored_owner(folder) -%}
            {%- set others = _other_owners(node, folder, stored) -%}
            {%- if others and (stored or table is none) -%}
                {%- do _refuse_table(node, others[0], is_listed=table is not none) -%}
            {%- elif others -%}
                {%- do exceptions.warn(
                    'resequencer: ' ~ table ~ ' is also listed in the schema ' ~ others[0] ~ ', so runs of both schemas write it.'
                    ~ ' Fix: in the schema that shall keep it, run ' ~ _take_over_command(others[0]) ~ '.'
                ) -%}
            {%- elif not stored -%}
                {%- do run_cache().setdefault('without_owner', []).append(node.unique_id) -%}
            {%- endif -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do _check_models_beside_clone() -%}
{%- endmacro %}

{% macro _check_models_beside_clone() -%}
    {#- Only the package's models ignore another schema's root. The project's own models would write into it. -#}
    {%- set ledger = graph.nodes.get('model.resequencer.resequencer__ledger') -%}
    {%- set root = ledger.config.get('location_root') if ledger and not ledger_location_root() else none -%}
    {%- for id in selected_resources if root and graph.nodes.get(id, {}).get('config', {}).get('location_root') == root -%}
        {%- do setting_error(
            'location_root', 'of ' ~ graph.nodes[id].name ~ ' is ' ~ root ~ ', which holds the tables of another schema',
            'give each schema its own location_root. Nothing has been written'
        ) if graph.nodes[id].config.materialized in ['table', 'incremental', 'snapshot', 'seed'] -%}
    {%- endfor -%}
{%- endmacro %}

{% macro store_owner(table, node, is_new) -%}
    {#- A rebuild replaces a table's properties, so it also counts as new. -#}
    {%- if is_new or node.unique_id in run_cache().get('without_owner', []) -%}
        {%- do _write_owner(table, node.schema) if lies_in_root(table, node) -%}
    {%- endif -%}
{%- endmacro %}

{% macro take_over_lake(from_schema) -%}
    {#- The operation for a deliberate move. The next run registers the tables in their new schema. -#}
    {%- set moved = [] -%}
    {%- for node in stored_nodes() if table_in_root(node) -%}
        {%- set folder = table_in_root(node) -%}
        {%- if from_schema | string | lower in _other_owners(node, folder, _stored_owner(folder)) -%}
            {%- do _write_owner(folder, node.schema) -%}
            {%- do moved.append(node.alias) -%}
            {%- do print(node.alias ~ ' now belongs to the schema ' ~ node.schema ~ '.') -%}
        {%- endif -%}
    {%- endfor -%}
    {%- if not moved -%}
        {%- do setting_error(
            'from_schema', 'is ' ~ from_schema ~ ', but no table in location_root belongs to that schema',
            "name the schema that a run's error names, and use the same target and variables as in that run"
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro location_root_of(node) -%}
    {#- A model's config location_root, or none. A clone of the ledger ignores a root that holds another schema's ledger. -#}
    {%- set root = node.config.get('location_root') -%}
    {%- do return(none if root and cached('is_beside_root', _is_ledger_beside_foreign_root) else root) -%}
{%- endmacro %}

{% macro ledger_location_root() -%}
    {%- set node = graph.nodes.get('model.resequencer.resequencer__ledger') -%}
    {%- do return(location_root_of(node) if node else none) -%}
{%- endmacro %}

{% macro _is_ledger_beside_foreign_root() -%}
    {%- set node, ledger = graph.nodes.get('model.resequencer.resequencer__ledger'), model_relation('resequencer__ledger') -%}
    {%- set folder = table_in_root(node) if ledger is not none else none -%}
    {%- if folder is none or table_location(folder) == table_location(ledger) -%}{%- do return(false) -%}{%- endif -%}
    {%- set is_own = _stored_owner(ledger) in [none, node.schema | lower] -%}
    {%- do return(is_own and _other_owners(node, folder, _stored_owner(folder)) | length > 0) -%}
{%- endmacro %}

{% macro _stored_owner(table) -%}
    {#- `show tblproperties` would mask a name such as `hourly`, which contains "url". Each adapter prints the map in its own way. -#}
    {%- set printed = cached_rows('describe detail ' ~ table)[0]['properties'] | string -%}
    {%- set stored = dict(modules.re.findall('resequencer[.](schema|folder)\\W+([\\w-]+)', printed)) -%}
    {%- do return(stored.get('schema') if stored.get('folder') == local_md5(table_location(table)) else none) -%}
{%- endmacro %}

{% macro _other_owners(node, table, stored_owner) -%}
    {#- Releases up to 0.6.0 have stored no owner. Such a table belongs to the schemas that list it. -#}
    {%- if stored_owner -%}{%- do return([stored_owner] | reject('eq', node.schema | lower) | list) -%}{%- endif -%}
    {%- set owners = [] -%}
    {%- for row in run_query('show schemas' ~ (' in ' ~ node.database if node.database)).rows if row[0] | lower != node.schema | lower -%}
        {%- set listed = api.Relation.create(database=node.database, schema=row[0], identifier=node.alias) -%}
        {%- set described = run_query('describe extended ' ~ listed).rows if query_error('select 1 from ' ~ listed) is none else [] -%}
        {%- if described | selectattr(0, 'eq', 'Provider') | selectattr(1, 'eq', 'delta') | list -%}
            {%- do owners.append(row[0] | lower) if table_location(listed) == table_location(table) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(owners) -%}
{%- endmacro %}

{% macro _write_owner(table, schema) -%}
    {%- set statement -%}
        alter table {{ table }} set tblproperties (
            'resequencer.schema' = {{ sql_text(schema | lower) }}, 'resequencer.folder' = '{{ local_md5(table_location(table)) }}'
        )
    {%- endset -%}
    {%- do run_query(statement) -%}
{%- endmacro %}

{% macro _refuse_table(node, owner, is_listed) -%}
    {%- do setting_error(
        'location_root',
        'is ' ~ node.config.location_root ~ ', but the table ' ~ node.alias ~ ' in it belongs to the schema ' ~ owner ~ ', not to ' ~ node.schema,
        'give each schema its own location_root' ~ (", and drop this schema's tables of the package, which keeps their files" if is_listed)
        ~ '. To move the lake to this schema instead, run ' ~ _take_over_command(owner) ~ '. Nothing has been written'
    ) -%}
{%- endmacro %}

{% macro _take_over_command(owner) -%}
    dbt run-operation resequencer.take_over_lake --args '{from_schema: {{ owner }}}'
{%- endmacro %}
