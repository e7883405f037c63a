{% macro readers_of_repair(node, names, types, listed, command) -%}
    {#-
        What judge_again does with the incremental models downstream, and with the `listed` tables. It changes nothing.
          repaired              the names of the tables that lose the reopened rows. A table stands before those that read it
          need_whole_sequences  those of them that cannot lose only a sequence's newest rows
          stopped, unaware      the tables_downstream that need a refresh. Only the stopped ones notice that themselves
    -#}
    {%- set arguments = node.config.meta.resequencer_arguments -%}
    {%- set sequence = resequencer.list_argument('sequence', arguments.sequence) -%}
    {%- set rows = {'names': types | reject('in', resequencer.columns_not_named_in(types, sequence)) | list} -%}
    {%- set tables = resequencer.tables_downstream(node) | selectattr('is_incremental') | selectattr('types') | list -%}
    {%- set known = tables | map(attribute='table') | list -%}
    {%- for table in listed -%}
        {%- set types = resequencer.types_of_columns(table) -%}
        {%- do resequencer._check_listed_reader(table, types, names, rows) -%}
        {%- set same = [] -%}
        {%- for name in known if resequencer.is_listed_table(name, [table]) -%}{%- do same.append(name) -%}{%- endfor -%}
        {%- do tables.append({'node': {'name': table}, 'table': table, 'types': types, 'follows': [node.relation_name]}) if not same -%}
    {%- endfor -%}

    {#- A table that cannot continue today must stay stopped, and so must the tables that read it. -#}
    {%- set matching = [node.relation_name] -%}
    {%- set readers = {'repaired': [], 'need_whole_sequences': [], 'stopped': [], 'unaware': []} -%}
    {%- for place in range(tables | length) -%}
        {%- set parent = (matching[place:] or [none])[0] -%}
        {%- for child in tables if parent in child.follows and child.table not in matching and names.last_run not in child.types -%}
            {%- set is_listed = resequencer.is_listed_table(child.table, listed) -%}
            {%- set is_accumulating = child.is_consumer and 'resequencer_accumulation' in child.node.config.meta -%}
            {%- if (is_listed or (child.is_consumer and child.follows == [parent]))
                and (resequencer._was_begun(child, node.relation_name, names, command)
                    or resequencer.can_continue(child, parent, names, arguments.prefix)) -%}
                {%- do matching.append(child.table) -%}
                {%- do readers.repaired.append(child.table)
                    if is_listed or (is_accumulating and not resequencer.lacking_columns(rows, child.types)) -%}
                {%- do readers.need_whole_sequences.append(child.table)
                    if is_listed and not (is_accumulating or resequencer._keeps_rows(child, names)) -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}

    {%- for child in tables if child.table not in readers.repaired -%}
        {%- do readers['stopped' if child.is_consumer and child.follows | length == 1 else 'unaware'].append(child) -%}
    {%- endfor -%}
    {%- do return(readers) -%}
{%- endmacro %}

{% macro check_refreshes_are_confirmed(readers, table, sequence, names) -%}
    {%- set unaware = readers.unaware | map(attribute='table') | join(', ') -%}
    {%- set stopped = readers.stopped | map(attribute='table') | join(', ') -%}
    {%- set direct = (readers.stopped + readers.unaware) | selectattr('follows', 'eq', [table]) | map(attribute='table') | join(', ') -%}
    {%- set loses_rows = direct
        and (resequencer.notes_of_table(table).deleted or resequencer.lacks_released_rows(table, sequence, names)) -%}
    {%- if unaware or loses_rows -%}
        {%- do exceptions.raise_compiler_error([
            unaware and 'These incremental models would not notice the repair: ' ~ unaware ~ '.',
            stopped and 'These consumers would stop until they are refreshed: ' ~ stopped ~ '.',
            loses_rows and 'These models would need a refresh, which loses the rows that delete_old_rows has deleted: ' ~ direct ~ '.',
            'Nothing is changed. Fix: in the argument also, name each table that has the columns of the sequence and',
            names.settled_run ~ '.',
            'For the others, give will_refresh: true, and run them with --full-refresh afterwards.',
        ] | select | join(' ')) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_listed_reader(table, types, names, rows) -%}
    {%- do resequencer.check_argument(
        resequencer.stored_type(names.settled_run, types) and names.last_run not in types
        and resequencer.format_of_table(table) in ['delta', 'iceberg'], 'also', table, 'a consumer on Delta or Iceberg'
    ) -%}
    {%- for name in resequencer.lacking_columns(rows, types) -%}
        {%- do exceptions.raise_compiler_error(
            table ~ ' lacks the column ' ~ name ~ ', so the sequence cannot be deleted from it. Nothing is changed.'
            ~ ' Fix: leave it out of also, and refresh it afterwards.'
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _was_begun(child, table, names, command) -%}
    {#-
        Whether the same command has reached this reader before an interruption, and the reader has read no later run.
        The model's `table` must still have its runs of that time. Both a run's id and a repair's id are times.
    -#}
    {%- set note = resequencer.notes_of_table(child.table).repair -%}
    {%- if note.get('command') != command or resequencer.size_of_model(child.table, names.settled_run).run > note.run -%}
        {%- do return(false) -%}
    {%- endif -%}
    {%- set query -%}
        select
            max({{ names.run }}) >= {{ note.run }}
            and count_if({{ names.run }} <= {{ note.run }}
                and {{ resequencer.stored_fact(names.last_run, 'id') }} > {{ note.id }}) = 0 as is_same
        from {{ table }}
    {%- endset -%}
    {%- do return(resequencer.first_row(query).is_same) -%}
{%- endmacro %}

{% macro _keeps_rows(child, names) -%}
    {#- Whether each row of a consumer stands for one position. An aggregate, or a merge by another key, may combine several. -#}
    {%- if not (child.is_consumer and resequencer.stored_type(names.release_position, child.types)) -%}{%- do return(false) -%}{%- endif -%}
    {%- set key = child.node.config.get('unique_key') or [] -%}
    {%- set key = [key] if key is string else key -%}
    {%- do return((key in [[], [names.settled_run]] or names.release_position in key)
        and not modules.re.search('(?i)\\b(group\\s+by|distinct|qualify|over\\b|m(ax|in)\\w*\\s*[(])', child.node.raw_code)) -%}
{%- endmacro %}
