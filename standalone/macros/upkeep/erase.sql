{% macro erase(model, sequence=none, key=none, also=none) -%}
    {#-
        An operation. It removes one sequence of final verdicts, or one key of a state table, from the model and from its files.
        The tables in `also` come first, because the input must not bring the rows back.
    -#}
    {%- set node = resequencer.model_with('name', model, 'model', model) -%}
    {%- set arguments = node.config.meta.get('resequencer_arguments') -%}
    {%- set columns = resequencer._erased_by(node, arguments) -%}
    {%- set rows = resequencer.rows_with_values(columns, 'sequence' if arguments else 'key', key if sequence is none else sequence) -%}
    {%- set tables = resequencer.list_argument('also', also, 'a table or a list of tables') -%}

    {%- set counts, formats = {}, {} -%}
    {%- for table in tables + [node.relation_name] -%}
        {%- do formats.update({table: resequencer.format_of_table(table)}) -%}
        {%- if formats[table] not in ['delta', 'iceberg'] -%}
            {%- do exceptions.raise_compiler_error(
                table ~ ' is no Delta or Iceberg table, so no row can be deleted from it. Nothing is erased.'
                ~ ' Fix: name the table behind a view, or rewrite the files yourself.'
            ) -%}
        {%- endif -%}
        {%- do counts.update({table: resequencer._count_of(table, rows)}) -%}
    {%- endfor -%}

    {%- for table in counts -%}
        {%- if loop.last -%}
            {%- do resequencer._check_input_lacks(node, columns, rows) -%}
            {%- do resequencer._keep_newest_run(table, resequencer.verdict_names(arguments.prefix), rows) if arguments -%}
        {%- endif -%}
        {%- do resequencer.empty_summary(table) if resequencer.has_summary(table) -%}
        {%- do run_query('delete from ' ~ table ~ ' where ' ~ rows) -%}
        {%- do resequencer.purge_deleted_rows(table, formats[table]) -%}
        {%- do print(table ~ ': ' ~ resequencer.counted(counts[table], 'row is', 'rows are') ~ ' erased.') -%}
    {%- endfor -%}
    {%- do print('No table has a row with that value. Check it, unless you have erased it before.') if not counts.values() | sum -%}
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
    {%- do return(run_query('select count(*) from ' ~ table ~ ' where ' ~ rows).rows[0][0] | int) -%}
{%- endmacro %}

{% macro _check_input_lacks(node, columns, rows) -%}
    {#- Only an input with the model's own columns can be checked. Debezium's events, for example, have the key within JSON. -#}
    {%- set input = resequencer.input_of_model(node) -%}
    {%- set names = resequencer.types_of_columns(input) if input else {} -%}
    {%- if columns | map('trim', '`') | map('lower') | reject('in', names | map('lower') | list) | list -%}
        {%- do print('The input of ' ~ node.name ~ ' cannot be checked. If it still has these rows, the next run stores them again.') -%}
    {%- elif resequencer._count_of(input, rows) -%}
        {%- do exceptions.raise_compiler_error(
            'The input ' ~ input ~ ' still has these rows, so the next run would store them in ' ~ node.name ~ ' again.'
            ~ ' Fix: name the table that holds them in the argument also, or filter them out in a staging model and run that.'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _keep_newest_run(table, names, rows) -%}
    {#- If all rows of the newest run go, another row takes over its number and its clock. Consumers would skip a number that is reused. -#}
    {%- set row_key = resequencer.stored_row_key(table, names) -%}
    {%- set query -%}
        merge into {{ table }} as stored
        using (
            select
                max_by(if({{ rows }}, null, {{ row_key }}), if({{ rows }}, null, {{ names.run }})) as heir,
                max(struct({{ names.run }} as run, length({{ names.last_run }}), {{ names.last_run }} as facts)) as newest,
                max({{ names.last_load }}) as last_load
            from {{ table }}
        ) as kept on stored.{{ row_key }} = heir and stored.{{ names.run }} < newest.run
        when matched then update set {{ names.run }} = newest.run, {{ names.last_run }} = newest.facts, {{ names.last_load }} = last_load
    {%- endset -%}
    {%- do run_query(query) -%}
{%- endmacro %}
