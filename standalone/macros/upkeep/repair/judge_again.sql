{% macro judge_again(model, sequence=none, reject=none, also=none, late=false, will_refresh=false) -%}
    {#-
        An operation. It makes rows pending, so that the next run judges them together. reopened_rows.sql chooses the rows.
        readers.sql sorts the tables downstream, and tables/notes.sql has the note that stops those that are not repaired.
    -#}
    {%- set node = resequencer.model_with('name', model, 'model', model) -%}
    {%- set named = resequencer.named_model(model, node) -%}
    {%- set table, names = named.table, resequencer.consumer_names(named.arguments.prefix) -%}
    {%- do resequencer.check_sql_argument('reject', reject) -%}
    {%- for name, value in {'late': late, 'will_refresh': will_refresh}.items() -%}
        {%- do resequencer.check_argument(value is boolean, name, value, 'true or false') -%}
    {%- endfor -%}
    {%- set columns = resequencer.list_argument('sequence', named.arguments.sequence) -%}
    {%- do resequencer.check_argument(late or sequence is not none or not columns, 'sequence', none, 'given, unless late is true') -%}
    {%- set chosen = 'true' if late and sequence is none else resequencer.chosen_rows(table, columns, 'sequence', sequence).condition -%}

    {#- A repeated command has the same hash, until one has finished. -#}
    {%- set notes, types = resequencer.notes_of_table(table), resequencer.types_of_columns(table) -%}
    {%- set previous_id = notes.repair.get('previous_id', notes.repair.get('id', 0)) -%}
    {%- set command = resequencer.definition_hash(previous_id, chosen, reject, late) -%}
    {%- set readers = resequencer.readers_of_repair(
        node, names, types, resequencer.list_argument('also', also, 'a table or a list of tables'), command
    ) -%}

    {%- set stored = resequencer.newest_verdict_run(table, names) -%}
    {%- set rule = dict(resequencer.ordering_rule(table, **named.arguments), text_parts=stored.text_parts) -%}
    {%- set steps = resequencer.reopened_rows(table, resequencer.with_input_types(rule, table, types), names, {
        'chosen': chosen, 'reject': reject, 'may_take_all': not (late or reject), 'takes_all': readers.need_whole_sequences | length > 0,
    }) -%}
    {%- set found = resequencer._counts_of_repair(steps) -%}
    {%- do resequencer._check_repair(model, found, sequence, reject, late, readers.need_whole_sequences) -%}
    {%- do print('{}: {} late, because rows that would have to be judged again have been deleted.'.format(
        model, resequencer.counted(found.left_count, 'row stays', 'rows stay')
    )) if found.left_count -%}
    {%- if not found.changed_count and not ('previous_id' in notes.repair and notes.repair.command == command) -%}
        {%- do return(print(model ~ ': no row needs to be judged again.')) -%}
    {%- endif -%}
    {%- do resequencer.check_refreshes_are_confirmed(readers, table, columns, names) if not will_refresh and also != [] -%}

    {#- After an interruption, some notes differ, so that runs stop. The tables at the end of a chain come first. -#}
    {%- set id = [(run_started_at.timestamp() * 1000) | int, notes.repair.get('id', 0) + 2] | max -%}
    {%- for reader in readers.repaired | reverse -%}
        {%- do resequencer.write_note(reader, 'repair', [stored.run, id, command]) -%}
        {%- do resequencer._delete_reopened_rows(reader, steps, rule.sequence, names, not readers.need_whole_sequences) -%}
        {%- do print(reader ~ ': the reopened rows are deleted. Its next run adds them again.') -%}
    {%- endfor -%}
    {%- do resequencer.write_note(table, 'repair', [stored.run, id - 1, command, previous_id]) -%}
    {%- do resequencer._reopen_rows(table, steps, names, types) -%}
    {%- do resequencer.write_note(table, 'repair', [stored.run, id, command]) -%}

    {%- do resequencer._report_repair(model, found, readers) -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro _report_repair(model, found, readers) -%}
    {%- set outdated = (readers.stopped + readers.unaware) | map(attribute='node.name') | join(' ') -%}
    {%- do print('{}: {} pending in {}, and {:,} rejected. Next: dbt run --select {}+{}'.format(
        model, resequencer.counted(found.changed_count - found.rejected_count, 'row is', 'rows are'),
        resequencer.counted(found.sequence_count, 'sequence', 'sequences'), found.rejected_count, model,
        ' --exclude ' ~ outdated.split() | join('+ ') ~ '+' if outdated else ''
    )) -%}
    {%- do print('Then refresh the models that are not repaired: dbt run --full-refresh --select ' ~ outdated) if outdated -%}
{%- endmacro %}

{% macro _counts_of_repair(steps) -%}
    {%- set query -%}
        {{ steps }}
        select
            count(*) as row_count,
            count_if(is_changed) as changed_count,
            count(distinct if(is_changed, sequence_key, null)) as sequence_count,
            count_if(is_changed and is_rejected) as rejected_count,
            count_if(is_rejected) as matching_count,
            count_if(reason = 'late' and not is_changed) as left_count,
            count_if(is_rejected and position is not null and not is_reopened) as stuck_count
        from _reopened
    {%- endset -%}
    {%- do return(resequencer.first_row(query)) -%}
{%- endmacro %}

{% macro _check_repair(model, found, sequence, reject, late, need_whole_sequences) -%}
    {%- do resequencer.check_argument(not reject or found.matching_count, 'reject', reject, 'true for a row that the command chooses') -%}
    {%- do resequencer.check_argument(late or found.row_count, 'sequence', sequence, 'a sequence with rows in ' ~ model) -%}
    {%- if found.stuck_count or (not late and not reject and not found.changed_count) or (need_whole_sequences and found.left_count) -%}
        {%- do exceptions.raise_compiler_error(
            'Released rows that would have to be judged again have been deleted from ' ~ model ~ '. Nothing is changed. Fix: '
            ~ (need_whole_sequences | join(', ') ~ ' can only be repaired with whole sequences, so leave it out of also.'
                if need_whole_sequences else 'restore them, or leave the sequence as it is.')
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _delete_reopened_rows(table, steps, sequence, names, by_position) -%}
    {#- A consumer may also have the rows of an earlier sequence with this value, which delete_old_rows has deleted from the model. -#}
    {%- set query -%}
        merge into {{ table }}
        using (
            {{ steps }}
            select sequence_key as _reopened_key, min(position) as _first_position, min(settled_run) as _first_run
            from _reopened
            where is_changed
            group by sequence_key
        ) as _bounds
            {%- for sql in sequence or ['true'] %}
            {{ 'on' if loop.first else 'and' }} ({{ sql }}) <=> _reopened_key.part_{{ loop.index }}
            {%- endfor %}
        when matched and {{ names.settled_run }} >= _first_run{{ ' and ' ~ names.release_position ~ ' >= _first_position' if by_position }}
            then delete
    {%- endset -%}
    {%- do run_query(query) -%}
{%- endmacro %}

{% macro _reopen_rows(table, steps, names, types) -%}
    {#- A rejected row stays stored, so the input cannot bring it back. -#}
    {%- set changes = [] -%}
    {%- for name, (if_rejected, otherwise) in {
        names.verdict: ("'failure'", "'pending'"), names.reason: ("'rejected'", "'reopened'"),
        names.settled_run: (names.run, 'null'), names.settled_at: ('timestamp_micros(' ~ names.arrived_us ~ ')', 'null'),
        names.number: ('null', names.number),
    }.items() if name in types -%}
        {%- do changes.append(name ~ ' = if(_is_rejected, ' ~ if_rejected ~ ', ' ~ otherwise ~ ')') -%}
    {%- endfor -%}
    {%- for name in [names.release_position, names.lateness_ms, names.last_number] if name in types -%}
        {%- do changes.append(name ~ ' = null') -%}
    {%- endfor -%}
    {%- set query -%}
        merge into {{ table }}
        using ({{ steps }} select row_key as _changed_key, is_rejected as _is_rejected from _reopened where is_changed) as _changes
            on {{ resequencer.stored_row_key(table, names) }} = _changed_key
        when matched then update set {{ changes | join(', ') }}
    {%- endset -%}
    {%- do run_query(query) -%}
{%- endmacro %}
