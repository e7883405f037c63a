{% macro tables_downstream(node) -%}
    {#-
        The models and snapshots that store rows from this node, at any depth. Each has:
          node, table     its node and its name
          types           its types_of_columns, or {} if it is not built
          is_incremental  whether it is an incremental model
          is_consumer     whether it calls new_releases or accumulate itself
          follows         the names of its tables_with_runs
    -#}
    {%- set reached, known, tables = [], {}, [] -%}
    {%- do resequencer._reach_children(node.unique_id, reached) -%}
    {%- for id in reached if graph.nodes[id].config.materialized not in ['view', 'ephemeral'] -%}
        {%- set child = graph.nodes[id] -%}
        {%- set macros = child.depends_on.get('macros', []) -%}
        {%- do tables.append({
            'node': child,
            'table': child.relation_name,
            'types': resequencer.types_of_columns(child.relation_name) if resequencer.is_built(child) else {},
            'is_incremental': child.config.materialized == 'incremental',
            'is_consumer': 'macro.resequencer.new_releases' in macros or 'resequencer_accumulation' in child.config.meta,
            'follows': resequencer.tables_with_runs(child, known) | map(attribute='relation_name') | list,
        }) -%}
    {%- endfor -%}
    {%- do return(tables) -%}
{%- endmacro %}

{% macro can_continue(child, parent, names, prefix) -%}
    {#- Whether one of the tables_downstream could read on from the table `parent`. One without run ids has nothing to check. -#}
    {%- if not resequencer.stored_type(names.run_id, child.types) -%}{%- do return(true) -%}{%- endif -%}
    {%- set run = resequencer.size_of_model(child.table, names.settled_run).run -%}
    {%- set types = resequencer.types_of_columns(parent) -%}
    {%- set releases = resequencer.releases_in_table(parent, prefix, types, resequencer.notes_of_table(parent)) -%}
    {%- do return(not run or (releases.id is not none and not resequencer.broken_cursor(child.table, names, run, releases))) -%}
{%- endmacro %}

{% macro is_listed_table(table, listed) -%}
    {#- A listed name may leave out the catalog. -#}
    {%- set parts = (table | lower | replace('`', '')).split('.') -%}
    {%- for name in listed | map('lower') | map('replace', '`', '') if name.split('.') in [parts, parts[-2:]] -%}
        {%- do return(true) -%}
    {%- endfor -%}
    {%- do return(false) -%}
{%- endmacro %}

{% macro _reach_children(unique_id, reached) -%}
    {%- for id, node in graph.nodes.items()
        if node.resource_type in ['model', 'snapshot'] and unique_id in node.depends_on.get('nodes', []) and id not in reached -%}
        {%- do reached.append(id) -%}
        {%- do resequencer._reach_children(id, reached) -%}
    {%- endfor -%}
{%- endmacro %}
