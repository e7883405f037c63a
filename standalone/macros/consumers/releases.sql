{% macro releases_of(relation, prefix, needs_runs=true) -%}
    {#- The releases_in_table that the calling model reads. It checks the arguments. -#}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_prefix(prefix) -%}
    {%- set types = resequencer.known_columns(relation) -%}
    {%- set releases = resequencer.releases_in_table(relation, prefix, types, resequencer._notes_behind(relation, prefix)) -%}
    {%- set names = releases.names -%}
    {%- for name in types if name.endswith('settled_run') and needs_runs and names.settled_run not in types -%}
        {%- do resequencer.check_argument(false, 'prefix', prefix, name[:-11] | pprint ~ ', as in ' ~ relation) -%}
    {%- endfor -%}
    {%- do resequencer.check_argument(
        releases.id or not types or not needs_runs, 'relation', relation | string,
        'a model of final verdicts, or a consumer that stores ' ~ names.settled_run ~ ' and ' ~ names.run_id
    ) -%}
    {%- do return(releases) -%}
{%- endmacro %}

{% macro releases_in_table(relation, prefix, types, notes) -%}
    {#-
        What a consumer reads: a model of final verdicts, or another consumer.
          table     the relation's name, without the filter of --empty or --sample
          notes     its notes_of_table
          names     the consumer_names
          columns   the known_columns that a consumer gets, without the run's id
          is_model  whether the relation is known to be a model of final verdicts
          id        SQL for the id of a row's run, or none if the relation has no runs
    -#}
    {%- set names = resequencer.consumer_names(prefix) -%}
    {%- set is_model, is_consumer = names.last_run in types, names.settled_run in types and names.run_id in types -%}
    {%- set hidden, columns = [names.run_id, names.state_run, names.state_definition] + ['_row_key'] * is_model, {} -%}
    {%- for name in names.values() if is_model and name.startswith(prefix ~ '_') -%}{%- do hidden.append(name) -%}{%- endfor -%}
    {%- for name, type in types.items() if name not in hidden -%}{%- do columns.update({name: type}) -%}{%- endfor -%}

    {#- An edited accumulate gives other ids, so that its own consumers stop. -#}
    {%- set of_consumer = names.run_id ~ (' + ' ~ names.state_definition if names.state_definition in types else '') -%}
    {%- set id = resequencer.id_of_run(names) if is_model else of_consumer if is_consumer else none -%}
    {%- do return({
        'relation': relation, 'table': relation if relation is string else relation.render(), 'notes': notes, 'names': names,
        'columns': columns, 'is_model': is_model,
        'id': 'if({} <= {}, {}L, {})'.format(names.settled_run, notes.repair.run, notes.repair.id, id) if id and notes.repair else id,
    }) -%}
{%- endmacro %}

{% macro _notes_behind(relation, prefix) -%}
    {#- A view has the notes of the table behind it. Only a build of an incremental model needs any. -#}
    {%- if not (resequencer.is_incremental_model() and resequencer.can_be_queried(relation)) -%}
        {%- do return({'repair': {}, 'deleted': {}}) -%}
    {%- endif -%}
    {%- set table = relation if relation is string else relation.render() -%}
    {%- set node = resequencer.node_behind(table) -%}
    {%- set behind = resequencer.tables_behind(node)[:1] -%}
    {%- set notes = resequencer.notes_of_table(behind[0].relation_name if behind and resequencer.is_built(behind[0]) else table) -%}
    {%- if notes.repair and behind and resequencer._has_table_between(node) and not resequencer.is_partial_run() -%}
        {%- set later = resequencer.consumer_names(prefix).settled_run ~ ' > ' ~ notes.repair.run -%}
        {%- if not run_query('select 1 from ' ~ table ~ ' where ' ~ later ~ ' limit 1').rows -%}
            {%- do exceptions.raise_compiler_error(
                table ~ ' has no row from after the repair of ' ~ behind[0].name ~ ', so it may still have the reopened rows.'
                ~ ' Fix: run ' ~ behind[0].name ~ '+ once it has a row to release, or make the models in between views.'
            ) -%}
        {%- endif -%}
    {%- endif -%}
    {%- do return(notes) -%}
{%- endmacro %}

{% macro _has_table_between(node) -%}
    {#- Whether this node or one above it stores a copy of the rows that come from its tables_behind. -#}
    {%- if node.config.materialized == 'incremental' or not resequencer.tables_behind(node) -%}{%- do return(false) -%}{%- endif -%}
    {%- for id in node.depends_on.get('nodes', []) if id in graph.nodes and resequencer._has_table_between(graph.nodes[id]) -%}
        {%- do return(true) -%}
    {%- endfor -%}
    {%- do return(node.config.materialized not in ['view', 'ephemeral']) -%}
{%- endmacro %}

{% macro unread_releases(releases, cursor) -%}
    {#- A query of the releases after the cursor_of_consumer. -#}
    {%- set names = releases.names -%}
    {%- if releases.columns -%}
    select {{ resequencer.named_columns(releases.columns | list).values() | join(', ') }}
        {%- if releases.id %}, {{ releases.id }} as {{ names.run_id }}{% endif %}
    from {{ releases.relation }}
    where {{ names.verdict ~ " = 'released'" if releases.is_model else 'true' }}
    {%- else -%}
    select *
    from {{ releases.relation }}
    -- The columns are unknown, as in a unit test. This join adds those that the relation lacks.
    natural left join (select 'released' as {{ names.verdict }}, bigint(null) as {{ names.run_id }})
    where nvl({{ names.verdict }}, 'released') = 'released'
    {%- endif %}
    {%- if cursor.is_partial %} and false
    {%- elif cursor.types %} and {{ names.settled_run }} > {{ cursor.run }}
    {%- endif %}
    {%- if cursor.types and not cursor.is_partial and resequencer.adds_rows() %}
        -- Reading the consumer also makes Delta refuse the second of two concurrent writes.
        and (
            select if(count(*) > 0, raise_error({{ resequencer.overtaken_error() }}), true)
            from {{ this }}
            where {{ names.settled_run }} > {{ cursor.run }}
        )
    {%- endif %}
{%- endmacro %}

{% macro adds_rows() -%}
    {#- An overwrite can be repeated. It may also delete the consumer's files before its query reads them. -#}
    {%- do return(config.get('incremental_strategy') not in ['insert_overwrite', 'microbatch']) -%}
{%- endmacro %}
