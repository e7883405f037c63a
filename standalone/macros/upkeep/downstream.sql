{% macro tables_downstream(node) -%}
    {#-
        The models and snapshots that store rows from this node, at any depth. Each has:
          table           its name
          types           its types_of_columns, or {} if it is not built
          is_incremental  whether it is an incremental model
          is_nearest      whether a path reaches it without another incremental model
          is_consumer     whether it calls new_releases or accumulate itself
    -#}
    {%- set reached, tables = {}, [] -%}
    {%- do resequencer._reach_children(node.unique_id, reached, true) -%}
    {%- for id, is_nearest in reached.items() if graph.nodes[id].config.materialized not in ['view', 'ephemeral'] -%}
        {%- set child = graph.nodes[id] -%}
        {%- set is_built = adapter.get_relation(database=child.database, schema=child.schema, identifier=child.alias) -%}
        {%- set macros = child.depends_on.get('macros', []) -%}
        {%- do tables.append({
            'table': child.relation_name,
            'types': resequencer.types_of_columns(child.relation_name) if is_built else {},
            'is_incremental': child.config.materialized == 'incremental',
            'is_nearest': is_nearest,
            'is_consumer': 'macro.resequencer.new_releases' in macros or 'macro.resequencer.accumulate' in macros,
        }) -%}
    {%- endfor -%}
    {%- do return(tables) -%}
{%- endmacro %}

{% macro is_listed_table(table, listed) -%}
    {#- A listed name may leave out the catalog. -#}
    {%- set parts = (table | lower | replace('`', '')).split('.') -%}
    {%- for name in listed | map('lower') | map('replace', '`', '') if name.split('.') in [parts, parts[-2:]] -%}
        {%- do return(true) -%}
    {%- endfor -%}
    {%- do return(false) -%}
{%- endmacro %}

{% macro _reach_children(unique_id, reached, is_nearest) -%}
    {#- Fills `reached` with each node's is_nearest. -#}
    {%- for id, node in graph.nodes.items()
        if node.resource_type in ['model', 'snapshot'] and unique_id in node.depends_on.get('nodes', []) -%}
        {%- if id not in reached or (is_nearest and not reached[id]) -%}
            {%- do reached.update({id: is_nearest}) -%}
            {%- do resequencer._reach_children(id, reached, is_nearest and node.config.materialized != 'incremental') -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}
