{% macro cursor_of_consumer(releases) -%}
    {#-
        How far the calling model has read the releases_of a relation. It stops if rows could be skipped or read twice.
          types       the model's stored columns, or {} if it starts empty
          run         its highest settled_run, or 0
          is_partial  whether --empty or --sample hides rows, so that it must read none
    -#}
    {%- if not resequencer.is_incremental_model() -%}{%- do return({'types': {}, 'run': 0, 'is_partial': false}) -%}{%- endif -%}
    {%- set names, types = releases.names, resequencer.types_of_columns(this) if is_incremental() else {} -%}
    {%- do resequencer._check_cursor_columns(names, types) -%}
    {%- set run = resequencer.size_of_model(this, names.settled_run).run if types else 0 -%}

    {%- if resequencer.is_building() -%}
        {%- do resequencer._check_one_input(releases) -%}
        {%- do resequencer._check_conflicts(names, types) -%}
    {%- endif -%}
    {%- if resequencer.is_building() and not resequencer.is_partial_run() -%}
        {%- do resequencer.check_argument(
            resequencer.can_be_queried(releases.relation), 'relation', releases.relation | string,
            'the model itself, so that a rebuild can be noticed'
        ) -%}
        {%- do resequencer._check_read_run(releases, run) if run -%}
    {%- endif -%}
    {%- do return({'types': types, 'run': run, 'is_partial': resequencer.is_partial_run()}) -%}
{%- endmacro %}

{% macro _check_cursor_columns(names, types) -%}
    {#- Before a consumer's first build, only its text shows its columns. -#}
    {%- set kept = (types or resequencer.names_in_model()) | map('lower') | list -%}
    {%- set keeps_all = not types and ('*' in resequencer.bare_model_code() or resequencer.model_is_bare_call()) -%}
    {%- for name in [names.settled_run, names.run_id] if not keeps_all and name not in kept -%}
        {%- do exceptions.raise_compiler_error(
            model.name ~ ' must store the column ' ~ name ~ ', which tells it which rows it has read. Fix: select it'
            ~ (', and run: alter table ' ~ this ~ ' add columns (' ~ name ~ ' bigint)' if types and name == names.run_id
                else ', and run it with --full-refresh' if types else '') ~ '.'
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_one_input(releases) -%}
    {#- One column cannot be the cursor of two tables. dbt's store_result remembers the input of an earlier call in this model. -#}
    {%- set key, relation = 'resequencer_input_of_' ~ releases.names.settled_run, releases.relation | string -%}
    {%- set earlier, node = load_result(key), resequencer.node_behind(relation) -%}
    {%- set behind = resequencer._tables_with_runs(node, {}) if node and node.config.materialized != 'incremental' else [] -%}
    {%- set tables = [earlier.response, relation] if earlier and earlier.response != relation else behind -%}
    {%- if tables | length > 1 -%}
        {%- do exceptions.raise_compiler_error(
            model.name ~ ' reads the new releases of both ' ~ tables[:2] | join(' and ') ~ ', but its column ' ~ releases.names.settled_run
            ~ ' can follow only one. Fix: give each its own consumer, and unite or join those in a view that no consumer reads.'
        ) -%}
    {%- endif -%}
    {%- do store_result(key, response=relation) -%}
{%- endmacro %}

{% macro _tables_with_runs(node, known) -%}
    {#- The nearest incremental models, from this node up, that are final verdicts or follow them. `known` remembers the results. -#}
    {%- if node.unique_id not in known -%}
        {%- set tables = [] -%}
        {%- for id in node.depends_on.get('nodes', []) if id in graph.nodes -%}
            {%- do tables.extend(resequencer._tables_with_runs(graph.nodes[id], known)) -%}
        {%- endfor -%}
        {%- set has_runs = node.config.materialized == 'incremental' and (tables or 'resequencer_arguments' in node.config.meta) -%}
        {%- do known.update({node.unique_id: [node.relation_name] if has_runs else tables | unique | list}) -%}
    {%- endif -%}
    {%- do return(known[node.unique_id]) -%}
{%- endmacro %}

{% macro _check_conflicts(names, types) -%}
    {#- Iceberg never refuses an append, nor a merge without a key. A consumer that is already built only warns. -#}
    {%- if config.get('file_format') == 'iceberg' and resequencer.adds_rows()
        and not (config.get('incremental_strategy') == 'merge' and resequencer.configured_key()) -%}
        {%- set text = 'Iceberg would let two overlapping runs of ' ~ model.name ~ ' append the same rows.'
            ~ " Fix: give it the config incremental_strategy='merge', unique_key='" ~ names.settled_run ~ "', which appends, too." -%}
        {%- do resequencer.warn_of_input(text) if types else exceptions.raise_compiler_error(text) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_read_run(releases, run) -%}
    {#- A consumer that was written without our macros has no id yet. -#}
    {%- set names, relation = releases.names, releases.relation -%}
    {%- set is_read = names.settled_run ~ ' = ' ~ run -%}
    {%- set id = resequencer.first_row('select max(' ~ names.run_id ~ ') as id from ' ~ this ~ ' where ' ~ is_read).id -%}
    {%- set rows = is_read ~ ' and ' ~ releases.id ~ ' = ' ~ id if id is not none
        else (names.run if releases.is_model else names.settled_run) ~ ' >= ' ~ run -%}
    {%- if run_query('select 1 from ' ~ relation ~ ' where ' ~ rows ~ ' limit 1').rows -%}{%- do return(none) -%}{%- endif -%}
    {%- if id is none or not resequencer._has_updated_run(releases, run, id) -%}
        {%- do exceptions.raise_compiler_error(
            model.name ~ ' has read run ' ~ run ~ ' of ' ~ relation ~ ', which no longer has that run. It was rebuilt or restored,'
            ~ ' so rows would be skipped or read twice. Fix: run ' ~ model.name ~ ' with --full-refresh, or delete its rows of the runs'
            ~ ' that a restore has undone. If you have only deleted or erased rows, set its column ' ~ names.run_id ~ ' to null.'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _has_updated_run(releases, run, id) -%}
    {#- A consumer that merges by a key can have moved all rows of a run to later ones. A rebuild would give earlier runs later ids. -#}
    {%- set settled_run = releases.names.settled_run -%}
    {%- set key = resequencer.node_behind(releases.relation).get('config', {}).get('unique_key') -%}
    {%- if releases.is_model or key in [none, settled_run, releases.names.state_run] -%}{%- do return(false) -%}{%- endif -%}
    {%- set query -%}
        select
            max({{ settled_run }}) > {{ run }}
            and count_if({{ settled_run }} = {{ run }} or {{ settled_run }} < {{ run }} and {{ releases.id }} > {{ id }}) = 0 as is_updated
        from {{ releases.relation }}
    {%- endset -%}
    {%- do return(resequencer.first_row(query).is_updated) -%}
{%- endmacro %}
