{% macro register_stored_tables() -%}
    {#-
        Registers the Delta tables that lie in the warehouse but are missing from the catalog. That is the case when the metastore is new,
        or when a first run was killed between its commit and the catalog entry. dbt would replace such tables with empty ones.
    -#}
    {%- set missing = [] -%}
    {%- for node in graph.nodes.values() | selectattr('package_name', 'equalto', 'resequencer')
        | selectattr('resource_type', 'equalto', 'model') -%}
        {%- set relation = api.Relation.create(database=node.database, schema=node.schema, identifier=node.alias) -%}
        {%- if node.config.materialized == 'incremental' and load_relation(relation) is none -%}
            {%- do missing.append((relation, node.config.get('location_root'))) -%}
        {%- endif -%}
    {%- endfor -%}
    {#- Most lakes never have this table, so it is looked for only beside another. It comes first, in case the run is killed. -#}
    {%- if missing and load_relation(set_aside_table()) is none -%}
        {%- do missing.insert(0, (set_aside_table(), none)) -%}
    {%- endif -%}
    {%- for relation, location_root in missing -%}
        {%- set roots = [location_root] if location_root else remembered('schema_folders', _schema_folders, [relation.schema]) -%}
        {%- for root in roots if load_relation(relation) is none -%}
            {%- do _register_table(relation, root ~ '/' ~ (relation.identifier if location_root else relation.identifier | lower)) -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}
