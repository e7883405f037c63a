{% macro erase(model, sequence=none, key=none, also=none) -%}
    {#-
        An operation. It removes one sequence of final verdicts, or one key of a state table, from the model and from its files.
        The tables in `also` come first, because the input must not bring the rows back.
    -#}
    {%- set node = resequencer.model_with('name', model, 'model', model) -%}
    {%- set arguments = node.config.meta.get('resequencer_arguments') -%}
    {%- set rows = resequencer.chosen_rows(
        node.relation_name, resequencer._erased_by(node, arguments), 'sequence' if arguments else 'key',
        key if sequence is none else sequence
    ) -%}

    {%- set counts, own = {}, adapter.get_relation(database=node.database, schema=node.schema, identifier=node.alias) -%}
    {%- set copy = [resequencer.copy_of_model(own) | string] if own and load_relation(resequencer.copy_of_model(own)) else [] -%}
    {%- for table in resequencer.list_argument('also', also, 'a table or a list of tables') + copy + [node.relation_name] -%}
        {%- do resequencer.check_purge(table) -%}
        {%- for name in resequencer.lacking_columns(rows, resequencer.types_of_columns(table)) -%}
            {%- do exceptions.raise_compiler_error(
                table ~ ' lacks the column ' ~ name ~ ', so its rows cannot be found. Nothing is erased.'
                ~ ' Fix: delete them yourself, vacuum that table, and leave it out of also.'
            ) -%}
        {%- endfor -%}
        {%- do counts.update({table: resequencer._count_of(table, rows)}) -%}
    {%- endfor -%}

    {#- An input that is a view can only be checked once the tables behind it are erased. -#}
    {%- set input = resequencer.input_of_model(node) -%}
    {%- set is_checked_first = input and resequencer.format_of_table(input) and not resequencer.is_listed_table(input, counts) -%}
    {%- do resequencer._check_input_lacks(node, input, rows) if is_checked_first -%}

    {%- do print('Erasing the rows with ' ~ rows.shown ~ '.') -%}
    {%- for table in counts -%}
        {%- if loop.last -%}
            {%- do resequencer._check_input_lacks(node, input, rows) if not is_checked_first -%}
            {%- do resequencer._keep_newest_run(table, resequencer.verdict_names(arguments.prefix), rows.condition) if arguments -%}
        {%- endif -%}
        {%- do resequencer.empty_summary(table) if resequencer.has_summary(table) -%}
        {%- do run_query('delete from ' ~ table ~ ' where ' ~ rows.condition) -%}
        {%- do resequencer.purge_deleted_rows(table) -%}
        {%- do print(table ~ ': ' ~ resequencer.counted(counts[table], 'row is', 'rows are') ~ ' erased.') -%}
    {%- endfor -%}
    {%- do print('These tables have no row with that value. Check it, unless you have erased it before.') if not counts.values() | sum -%}
    {%- do resequencer._report_other_copies(node, counts | list, rows) -%}
{%- endmacro %}

{% macro _erased_by(node, arguments) -%}
    {%- set key = node.config.unique_key or [] -%}
    {%- set internal = ['version_number', '_row_key', '_state_run'] -%}
    {%- set of_state = ([key] if key is string else key) | reject('in', internal) | map('trim', '`') | list -%}
    {%- set columns = resequencer.list_argument('sequence', arguments.sequence) if arguments
        else resequencer.named_columns(of_state).values() | list if of_state else [] -%}
    {%- do resequencer.check_argument(
        columns and node.config.materialized == 'incremental', 'model', node.name,
        'a model of final verdicts with a sequence, or an incremental state table'
    ) -%}
    {%- do return(columns) -%}
{%- endmacro %}

{% macro _count_of(table, rows) -%}
    {%- do return(run_query('select count(*) from ' ~ table ~ ' where ' ~ rows.condition).rows[0][0] | int) -%}
{%- endmacro %}

{% macro _check_input_lacks(node, input, rows) -%}
    {#- Only an input with the model's own columns can be checked. Debezium's events, for example, have the key within JSON. -#}
    {%- if not input or resequencer.lacking_columns(rows, resequencer.types_of_columns(input)) -%}
        {%- do print('The input of ' ~ node.name ~ ' cannot be checked. If it still has these rows, the next run stores them again.') -%}
    {%- elif resequencer._count_of(input, rows) -%}
        {%- do exceptions.raise_compiler_error(
            'The input ' ~ input ~ ' still has these rows, so the next run would store them in ' ~ node.name ~ ' again.'
            ~ ' Fix: name the table that holds them in the argument also, or filter them out in a staging model and run that.'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _report_other_copies(node, erased, rows) -%}
    {#- Nothing is deleted from a table that the user has not named, because its column may mean something else. -#}
    {%- set places = {} -%}
    {%- for table in erased -%}
        {%- for version in resequencer.versions_kept_by_purge(table) -%}
            {%- do places.update({version: resequencer.types_of_columns(version)}) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- for child in resequencer.tables_downstream(node) if child.types and not resequencer.is_listed_table(child.table, erased) -%}
        {%- do places.update({child.table: child.types}) -%}
    {%- endfor -%}

    {%- set with_rows = [] -%}
    {%- for place, types in places.items() -%}
        {%- if resequencer.lacking_columns(rows, types) -%}
            {%- do print(place ~ ' cannot be checked, because it lacks a column. If it has the data, refresh it, and vacuum it.') -%}
        {%- elif resequencer._count_of(place, rows) -%}
            {%- do with_rows.append(place) -%}
        {%- else -%}
            {%- do print(place ~ ' has no such row, but its old files are not removed.') -%}
        {%- endif -%}
    {%- endfor -%}
    {%- if with_rows -%}
        {%- do exceptions.raise_compiler_error(
            'The named tables are erased, but rows with ' ~ rows.shown ~ ' are still in: ' ~ with_rows | join(', ')
            ~ '. Leave a table as it is if that column means something else there. Fix: add each other Delta or Iceberg table to also,'
            ~ ' refresh those of other formats, and drop each tag or branch. Then repeat the command.'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _keep_newest_run(table, names, rows) -%}
    {#-
        If all rows of the newest run go, another row takes over its number and its facts. Consumers would skip a number that is reused.
        That row keeps the id of its own run, which a consumer may look up.
    -#}
    {%- set row_key = resequencer.stored_row_key(table, names) -%}
    {%- set key = '"' ~ resequencer.run_fact_keys().id ~ '":' -%}
    {%- set query -%}
        merge into {{ table }}
        using (
            select
                max_by(if({{ rows }}, null, {{ row_key }}), if({{ rows }}, null, {{ names.run }})) as _heir,
                max(struct({{ names.run }} as run, length({{ names.last_run }}), {{ names.last_run }} as facts)) as _newest,
                max({{ names.last_load }}) as _newest_load
            from {{ table }}
        ) as _kept on {{ row_key }} = _heir and {{ names.run }} < _newest.run
        when matched then update set
            {{ names.run }} = _newest.run,
            {{ names.last_run }} = regexp_replace(_newest.facts, '{{ key }}-?[0-9]+', '{{ key }}' || {{ resequencer.id_of_run(names) }}),
            {{ names.last_load }} = _newest_load
    {%- endset -%}
    {%- do run_query(query) -%}
{%- endmacro %}
