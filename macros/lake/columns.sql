{% macro add_new_columns(last) -%}
    {#-
        Adds the columns and struct fields that macros/rows lists and the ledger or the MessageBox lacks. That is one commit per table,
        and rewrites no file. Older rows read them as null. `last` (previous_batch) has the ledger's columns, which saves a query.
    -#}
    {%- set ledger = model_relation('resequencer__ledger') -%}
    {%- if ledger is not none -%}
        {%- set stored = last.columns if last and not is_format_1(last) else _stored_type(ledger) -%}
        {%- do run_cache().update(stores_passthrough=',passthrough:' in stored and not flags.FULL_REFRESH) -%}
        {%- do _add_columns(ledger, _compare_ledger(stored)) -%}
    {%- endif -%}
    {%- set box = model_relation('resequencer__messagebox') if has_subscriptions() else none -%}
    {%- do _add_columns(box, _compare_types(_stored_type(box), row_type('box_messagebox'))) if box is not none -%}
{%- endmacro %}

{% macro check_ledger_columns(ledger, last) -%}
    {#- Stops the run if a stored column of the ledger has been removed from the project, moved, or given another type. -#}
    {%- set changed = [] if is_format_1(last) else _compare_ledger(last.columns).changed -%}
    {%- if changed -%}
        {%- do setting_error(
            ledger | string,
            'has different columns from those in macros/rows/types.sql. These were removed, moved or given another type: '
            ~ changed | join(', '),
            'restore them there, or run once with --full-refresh to rebuild the ledger from the arrivals'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _compare_ledger(stored) -%}
    {#- The ledger keeps the column passthrough after its setting is removed. -#}
    {%- set kept = '' if ledger_has_passthrough() else ',passthrough:map<string,string>' -%}
    {%- do return(_compare_types(stored.replace(kept, ''), row_type('ledger'))) -%}
{%- endmacro %}

{% macro _compare_types(stored, wanted, path='') -%}
    {#- How a stored type differs from the wanted one: {added: definitions for `add columns`, changed: the paths of other differences}. -#}
    {%- set stored, wanted = modules.re.sub('[ `]', '', stored), modules.re.sub('[ `]', '', wanted) -%}
    {%- set found = {'added': [], 'changed': []} -%}
    {%- if stored == wanted -%}
        {%- do return(found) -%}
    {%- elif stored.startswith('array<') and wanted.startswith('array<') -%}
        {%- do return(_compare_types(stored[6:-1], wanted[6:-1], path ~ 'element.')) -%}
    {%- elif not (stored.startswith('struct<') and wanted.startswith('struct<')) -%}
        {%- do return(dict(found, changed=[path.rstrip('.').replace('`', '')])) -%}
    {%- endif -%}
    {%- set old, new = fields_of_struct_type(stored), fields_of_struct_type(wanted) -%}
    {%- for name, type in new.items() -%}
        {%- if name in old -%}
            {%- for kind, paths in _compare_types(old[name], type, path ~ name ~ '.').items() -%}
                {%- do found[kind].extend(paths) -%}
            {%- endfor -%}
        {%- else -%}
            {%- do found.added.append(path ~ name ~ ' ' ~ type ~ (' first' if loop.first else ' after ' ~ loop.previtem[0])) -%}
        {%- endif -%}
    {%- endfor -%}
    {#- Rows are written by position. -#}
    {%- set order = new | select('in', old) | list -%}
    {%- for name in old | select('in', new) -%}
        {%- do found.changed.append((path ~ name).replace('`', '')) if name != order[loop.index0] -%}
    {%- endfor -%}
    {%- for name in old if name not in new -%}{%- do found.changed.append((path ~ name).replace('`', '')) -%}{%- endfor -%}
    {%- do return(found) -%}
{%- endmacro %}

{% macro _add_columns(relation, difference) -%}
    {#- With other differences, the table is about to be rebuilt. -#}
    {%- if difference.added and not difference.changed -%}
        {%- do run_query('alter table ' ~ relation ~ ' add columns (' ~ difference.added | join(', ') ~ ')') -%}
    {%- endif -%}
{%- endmacro %}

{% macro _stored_type(relation) -%}
    {#- The type of a table's rows. `describe` would shorten a wide struct. -#}
    {%- do return(run_query('select typeof(first(struct(*))) from (select * from ' ~ relation ~ ' limit 0)').rows[0][0]) -%}
{%- endmacro %}
