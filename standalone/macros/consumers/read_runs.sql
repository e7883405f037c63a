{#- Whether a consumer can continue. Runs and operations ask the same questions. -#}

{% macro broken_cursor(table, names, run, releases) -%}
    {#- Why the consumer `table`, which has read up to `run`, would skip or repeat some of the releases_of a relation, or none. -#}
    {%- set own, repair, relation = resequencer.notes_of_table(table).repair, releases.notes.repair, releases.relation -%}
    {%- set is_read = names.settled_run ~ ' = ' ~ run -%}
    {%- set id = own.id if own and run <= own.run
        else resequencer.first_row('select max(' ~ names.run_id ~ ') as id from ' ~ table ~ ' where ' ~ is_read).id -%}
    {%- set is_repaired = repair and run <= repair.run -%}
    {%- if (id == repair.id if is_repaired else resequencer._has_run(releases, run, id)) -%}{%- do return(none) -%}{%- endif -%}

    {%- set refresh = 'run ' ~ table ~ ' with --full-refresh' -%}
    {%- set is_ahead = own and own.id > repair.get('id', 0) -%}
    {%- if 'previous_id' in repair or (is_ahead and run <= own.run) -%}
        {%- do return(
            table ~ ' does not match ' ~ relation ~ ', because judge_again was interrupted, or a restore or a rebuild has undone it.'
            ~ ' Fix: repeat an interrupted command. After a restore, restore both tables. Otherwise ' ~ refresh ~ '.'
        ) -%}
    {%- elif is_repaired -%}
        {%- do return(
            table ~ ' has read ' ~ relation ~ ' before judge_again took rows back, so it would have them twice. Fix: ' ~ refresh
            ~ '. To avoid that next time, name it in the argument also.'
        ) -%}
    {%- endif -%}
    {%- do return(
        table ~ ' has read run ' ~ run ~ ' of ' ~ relation ~ ', which no longer has that run. It was rebuilt or restored,'
        ~ ' or judge_again has changed it, so rows would be skipped or read twice. Fix: ' ~ refresh
        ~ (', or restore it, too.' if is_ahead else
            ', or delete its rows of the runs that a restore has undone. If you have only deleted or erased rows, set its column '
            ~ names.run_id ~ ' to null.')
    ) -%}
{%- endmacro %}

{% macro refuse_deleted_rows(relation) -%}
    {%- do exceptions.raise_compiler_error(
        model.name ~ ' needs released rows that have been deleted from ' ~ relation ~ ', as by delete_old_rows. Fix: '
        ~ ('run it without --full-refresh, or ' if should_full_refresh() and load_relation(this) else '')
        ~ 'read a consumer that has all rows.' ~ ('' if 'resequencer_accumulation' in model.config.meta
            else " To read only the remaining rows, add --vars '{resequencer__expired_rows: drop}'.")
        ~ resequencer.after_restored_rows(relation)
    ) -%}
{%- endmacro %}

{% macro tables_behind(node) -%}
    {#- The nodes of the incremental models whose runs a reader of this node gets. The node may be {}. -#}
    {%- do return([] if not node else [node] if node.config.materialized == 'incremental' else resequencer.tables_with_runs(node, {})) -%}
{%- endmacro %}

{% macro tables_with_runs(node, known) -%}
    {#- The nodes of the nearest incremental models above this one that are final verdicts or follow them. `known` is a cache. -#}
    {%- if node.unique_id not in known -%}
        {%- set tables = [] -%}
        {%- for id in node.depends_on.get('nodes', []) if id in graph.nodes -%}
            {%- set parent = graph.nodes[id] -%}
            {%- set above = resequencer.tables_with_runs(parent, known) -%}
            {%- set has_runs = parent.config.materialized == 'incremental' and (above or 'resequencer_arguments' in parent.config.meta) -%}
            {%- do tables.extend([parent] if has_runs else above) -%}
        {%- endfor -%}
        {%- do known.update({node.unique_id: tables | unique(case_sensitive=true, attribute='unique_id') | list}) -%}
    {%- endif -%}
    {%- do return(known[node.unique_id]) -%}
{%- endmacro %}

{% macro _has_run(releases, run, id) -%}
    {#- A consumer that was written without our macros has no id yet. -#}
    {%- set names = releases.names -%}
    {%- set rows = names.settled_run ~ ' = ' ~ run ~ ' and ' ~ releases.id ~ ' = ' ~ id if id is not none
        else (names.run if releases.is_model else names.settled_run) ~ ' >= ' ~ run -%}
    {%- do return(run_query('select 1 from ' ~ releases.relation ~ ' where ' ~ rows ~ ' limit 1').rows | length > 0
        or (id is not none and resequencer._has_updated_run(releases, run, id))) -%}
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
