{% macro judge_again(model, sequence=none, reject=none, also=none) -%}
    {#-
        An operation. It makes the rows of one sequence pending, so that the next run judges all of them together.
        The tables in `also` lose the sequence first. After an interruption, the same command can be repeated.
    -#}
    {%- set node = resequencer.model_with('name', model, 'model', model) -%}
    {%- set named = resequencer.named_model(model, node) -%}
    {%- set table, names = named.table, resequencer.verdict_names(named.arguments.prefix) -%}
    {%- set rows = resequencer.chosen_rows(table, resequencer.list_argument('sequence', named.arguments.sequence), 'sequence', sequence) -%}
    {%- do resequencer.check_sql_argument('reject', reject) -%}
    {%- set consumers = resequencer.list_argument('also', also, 'a table or a list of tables') -%}
    {%- do resequencer._check_consumers_are_named(node, names, consumers) if also != [] -%}

    {%- set is_rejected = '(' ~ (reject or 'false') ~ '\n) is true' -%}
    {%- set rows_to_change = rows.condition ~ ' and ' ~ names.verdict ~ " <> 'failure'" -%}
    {%- set counts -%}
        select
            count(*) as row_count, count_if({{ is_rejected }}) as rejected_count,
            nvl(max({{ names.release_position }}), 0) > count({{ names.release_position }}) as lacks_rows
        from {{ table }}
        where {{ rows_to_change }}
    {%- endset -%}
    {%- set found = resequencer.first_row(counts) -%}
    {%- do resequencer.check_argument(found.row_count, 'sequence', sequence, 'a sequence with valid rows in ' ~ model) -%}
    {%- do resequencer.check_argument(not reject or found.rejected_count, 'reject', reject, 'true for a valid row of that sequence') -%}
    {%- do resequencer.check_argument(not found.lacks_rows, 'sequence', sequence, 'a sequence whose old rows have not been deleted') -%}

    {%- for consumer in consumers -%}
        {%- set types = resequencer.types_of_columns(consumer) -%}
        {%- do resequencer.check_argument(
            resequencer.stored_type(names.settled_run, types) and names.last_run not in types, 'also', consumer,
            'a consumer of new_releases'
        ) -%}
        {%- for name in resequencer.lacking_columns(rows, types) -%}
            {%- do exceptions.raise_compiler_error(
                consumer ~ ' lacks the column ' ~ name ~ ', so the sequence cannot be deleted from it. Nothing is changed.'
                ~ ' Fix: give also: [], and then run the consumers with --full-refresh.'
            ) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- for consumer in consumers -%}
        {%- do run_query('delete from ' ~ consumer ~ ' where ' ~ rows.condition) -%}
        {%- do print(consumer ~ ': the sequence is deleted.') -%}
    {%- endfor -%}

    {#- A rejected row stays stored, so the input cannot bring it back. -#}
    {%- set changes, stored = [], resequencer.types_of_columns(table) -%}
    {%- for name, (if_rejected, otherwise) in {
        names.verdict: ("'failure'", "'pending'"), names.reason: ("'rejected'", "'reopened'"),
        names.settled_run: (names.run, 'null'), names.settled_at: ('timestamp_micros(' ~ names.arrived_us ~ ')', 'null'),
        names.number: ('null', names.number),
    }.items() if name in stored -%}
        {%- do changes.append(name ~ ' = if(' ~ is_rejected ~ ', ' ~ if_rejected ~ ', ' ~ otherwise ~ ')') -%}
    {%- endfor -%}
    {%- for name in [names.release_position, names.lateness_ms, names.last_number] if name in stored -%}
        {%- do changes.append(name ~ ' = null') -%}
    {%- endfor -%}
    {%- do run_query('update ' ~ table ~ ' set ' ~ changes | join(', ') ~ ' where ' ~ rows_to_change) -%}
    {%- do print('{}: {} pending, and {:,} rejected. Run the model and its consumers.'.format(
        model, resequencer.counted(found.row_count - found.rejected_count, 'row is', 'rows are'), found.rejected_count
    )) -%}
{%- endmacro %}

{% macro _check_consumers_are_named(node, names, named) -%}
    {#- The consumers are the nearest incremental models, and the further ones that store a run. -#}
    {%- set consumers = [] -%}
    {%- for child in resequencer.tables_downstream(node) if child.is_incremental and child.types -%}
        {%- do consumers.append(child.table) if child.is_nearest or resequencer.stored_type(names.settled_run, child.types) -%}
    {%- endfor -%}
    {%- for consumer in consumers if not resequencer.is_listed_table(consumer, named) -%}
        {%- do exceptions.raise_compiler_error(
            'The next run releases this sequence again, so its consumers would have its rows twice. Fix: give the argument also: ['
            ~ consumers | join(', ') ~ '] to delete the sequence from them, or also: [] if you then run them with --full-refresh.'
        ) -%}
    {%- endfor -%}
{%- endmacro %}
