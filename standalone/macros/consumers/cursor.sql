{% macro cursor_of_consumer(releases) -%}
    {#-
        How far the calling model has read the releases_of a relation. It stops if rows could be skipped or read twice.
          types       the model's stored columns, or {} if it starts empty
          run         its highest settled_run, or 0
          is_partial  whether --empty or --sample hides rows, so that it must read none
    -#}
    {%- if not resequencer.is_incremental_model() -%}{%- do return({'types': {}, 'run': 0, 'is_partial': false}) -%}{%- endif -%}
    {%- do resequencer.check_own_table() -%}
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
        {%- set cause = run and resequencer.broken_cursor(this, names, run, releases) -%}
        {%- do exceptions.raise_compiler_error(cause) if cause -%}
    {%- endif -%}
    {%- if releases.notes.deleted and releases.notes.deleted.run > run and resequencer.needs_all_releases(types) -%}
        {%- do resequencer.refuse_deleted_rows(releases.table) -%}
    {%- endif -%}
    {%- do return({'types': types, 'run': run, 'is_partial': resequencer.is_partial_run()}) -%}
{%- endmacro %}

{% macro needs_all_releases(stored_types) -%}
    {#- --empty and --sample read no row. They do harm only if they replace a table. -#}
    {%- do return(resequencer.is_building() and resequencer.is_incremental_model() and resequencer.expired_rows_choice() != 'drop'
        and (not resequencer.is_partial_run() or (not stored_types and load_relation(this)))) -%}
{%- endmacro %}

{% macro check_whole_history(releases) -%}
    {#- Stops a consumer that starts empty if positions are missing. A deletion by hand or by release 0.9.0 has left no note. -#}
    {%- for node in resequencer.tables_behind(resequencer.node_behind(releases.table))[:1]
        if releases.is_model and 'resequencer_arguments' in node.config.meta and resequencer.is_built(node) -%}
        {%- set sequence = resequencer.list_argument('sequence', node.config.meta.resequencer_arguments.sequence) -%}
        {%- if resequencer.lacks_released_rows(node.relation_name, sequence, releases.names) -%}
            {%- do resequencer.refuse_deleted_rows(node.relation_name) -%}
        {%- endif -%}
    {%- endfor -%}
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
    {%- set behind = resequencer.tables_behind(node) | map(attribute='relation_name') | list -%}
    {%- set tables = [earlier.response, relation] if earlier and earlier.response != relation else behind -%}
    {%- if tables | length > 1 -%}
        {%- do exceptions.raise_compiler_error(
            model.name ~ ' reads the new releases of both ' ~ tables[:2] | join(' and ') ~ ', but its column ' ~ releases.names.settled_run
            ~ ' can follow only one. Fix: give each its own consumer, and unite or join those in a view that no consumer reads.'
        ) -%}
    {%- endif -%}
    {%- do store_result(key, response=relation) -%}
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
