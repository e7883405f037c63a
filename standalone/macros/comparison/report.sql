{% macro print_verdict_changes(old, new=none, key=none, prefix='', fail_on_difference=false) -%}
    {%- do resequencer._check_table_name('old', old) -%}
    {%- set new = new or resequencer._model_with('alias', old.split('.')[-1].strip('`'), 'new', none).relation_name -%}
    {%- do resequencer._check_table_name('new', new) -%}
    {%- do resequencer.check_argument(
        (new | lower).replace('`', '') != (old | lower).replace('`', ''), 'new', new, 'another table than old. Check the target'
    ) -%}

    {%- for name, table in {'old': old, 'new': new}.items() -%}
        {%- set columns = resequencer.types_of_columns(table) -%}
        {%- do resequencer.check_argument(
            key or 'disposition' in columns, 'key', none, "the columns that identify a message, because " ~ table ~ ' is no ledger'
        ) -%}
        {%- do resequencer.check_argument(
            not key or prefix ~ 'verdict' in columns, name, table, 'a model of resequence with the same prefix. A ledger takes no key'
        ) -%}
    {%- endfor -%}

    {%- set notes = ['Old: `' ~ old.replace('`', '') ~ '`. New: `' ~ new.replace('`', '') ~ '`.'] -%}
    {%- do notes.extend(resequencer._notes_on_ledgers(old, new)) if not key -%}
    {%- do resequencer._print_report(resequencer.compare_verdicts(old, new, key, prefix), notes, fail_on_difference) -%}
{%- endmacro %}

{% macro preview_verdicts(model, old=none, fail_on_difference=false) -%}
    {%- set node = resequencer._model_with('name', model, 'model', model) -%}
    {%- set given = node.config.meta.get('resequencer_arguments') -%}
    {%- do resequencer.check_argument(
        given, 'model', model, 'a model of resequence with loaded_at. For others, use resequencer.print_verdict_changes'
    ) -%}
    {%- set old = old or node.relation_name -%}
    {%- do resequencer._check_table_name('old', old) -%}

    {%- set note = 'Old: `' ~ old.replace('`', '') ~ '`. New: its rows, judged again with the arguments of `' ~ model ~ '`.' -%}
    {%- do resequencer._print_report(resequencer.counts_of_pairs(resequencer.pairs_of_preview(old, given)), [note], fail_on_difference) -%}
{%- endmacro %}

{% macro _check_table_name(name, value) -%}
    {%- set is_name = value is string and modules.re.fullmatch('[\\w`.-]+', value) -%}
    {%- do resequencer.check_argument(is_name, name, value, 'the name of a table with its schema') -%}
{%- endmacro %}

{% macro _model_with(field, value, argument, given) -%}
    {%- set found = graph.nodes.values() | selectattr('resource_type', 'eq', 'model') | selectattr(field, 'eq', value) | list -%}
    {%- do resequencer.check_argument(found | length == 1, argument, given, 'the name of one model or its table') -%}
    {%- do return(found[0]) -%}
{%- endmacro %}

{% macro _notes_on_ledgers(old, new) -%}
    {%- set query -%}
        select
            string(unix_micros(min(clock))), max(has_gone_on), string(max(if(fork is null, shared_batch, null))), count(*)
        from ({{ resequencer.ledger_horizon(old, new) }})
    {%- endset -%}
    {%- set clock_us, has_gone_on, copied_batch, count = run_query(query).rows[0] -%}
    {%- if count < 2 -%}
        {%- do exceptions.raise_compiler_error('One of ' ~ old ~ ' and ' ~ new ~ ' has no batch yet. Fix: run it first.') -%}
    {%- endif -%}

    {%- set notes = [] -%}
    {%- if has_gone_on -%}
        {%- set clock = modules.datetime.datetime(1970, 1, 1) + modules.datetime.timedelta(microseconds=clock_us | int) -%}
        {%- do notes.append('Both are compared as of ' ~ clock ~ ' UTC. Later arrivals are left out, and later verdicts count as pending.') -%}
    {%- endif -%}
    {%- if copied_batch -%}
        {%- do notes.append(
            '**Both ledgers have the same batches up to number ' ~ copied_batch ~ '.**'
            ~ ' If the new one is a clone, an edit has not changed those verdicts. Run it with `--full-refresh` first.'
        ) -%}
    {%- endif -%}
    {%- do return(notes) -%}
{%- endmacro %}

{% macro _print_report(counts, notes, fail_on_difference) -%}
    {%- do resequencer.check_argument(fail_on_difference is boolean, 'fail_on_difference', fail_on_difference, 'true or false') -%}
    {%- set query -%}
        select to_json(struct(*)) from ({{ counts }}) order by changed_count desc, old_verdict, old_reason, new_verdict, new_reason
    {%- endset -%}
    {%- set kinds = [] -%}
    {%- for row in run_query(query).rows -%}{%- do kinds.append(fromjson(row[0])) -%}{%- endfor -%}
    {%- set total, changed = kinds | sum('message_count'), kinds | sum('changed_count') -%}
    {%- set headline = '{:,} of {:,} verdicts differ'.format(changed, total) -%}

    {%- set lines = ['### ' ~ headline] -%}
    {%- for note in notes -%}{%- do lines.extend(['', note]) -%}{%- endfor -%}
    {%- do lines.extend(resequencer._table_and_examples(kinds | selectattr('changed_count') | list)) if changed -%}
    {%- do print(lines | join('\n')) -%}
    {%- do exceptions.raise_compiler_error(headline ~ ', and fail_on_difference is true.') if changed and fail_on_difference -%}
{%- endmacro %}

{% macro _table_and_examples(kinds) -%}
    {#- An example is one indented line of a code block. So no text of a message can end the block, or become a link or a mention. -#}
    {%- set table = ['', '| old | new | messages | with another time | with another position |', '|---|---|--:|--:|--:|'] -%}
    {%- set examples = [] -%}
    {%- for kind in kinds -%}
        {%- set old = resequencer._verdict_text(kind.get('old_verdict'), kind.get('old_reason')) -%}
        {%- set new = resequencer._verdict_text(kind.get('new_verdict'), kind.get('new_reason')) -%}
        {%- do table.append('| {} | {} | {:,} | {:,} | {:,} |'.format(
            old, new, kind.changed_count, kind.changed_time_count, kind.changed_position_count
        )) -%}
        {%- do examples.append(old ~ ' -> ' ~ new) -%}
        {%- for example in kind.examples -%}{%- do examples.append('    ' ~ resequencer.printable(example[:300])) -%}{%- endfor -%}
    {%- endfor -%}
    {%- do return(table + ['', 'Examples:', '', '```text'] + examples + ['```']) -%}
{%- endmacro %}

{% macro _verdict_text(verdict, reason) -%}
    {%- set words = [] -%}
    {%- for text in [verdict or 'absent', reason] | select -%}
        {%- do words.append(modules.re.sub('[^A-Za-z0-9_ ]', '?', text[:100])) -%}
    {%- endfor -%}
    {%- do return(words | join(': ')) -%}
{%- endmacro %}
