{% macro relation_arguments(relation, asked, sender) -%}
    {#- Checks the arguments and the config of a relation's state table. Returns the arguments as with_state_columns does. -#}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_argument(asked.key, 'key', none, 'a column or a list of columns') -%}
    {%- set is_ascending = asked.order_by and not modules.re.search('(?im)\\s(asc|desc)$', asked.order_by | join('\n')) -%}
    {%- do resequencer.check_argument(is_ascending, 'order_by', asked.order_by or none, 'columns that grow with each change') -%}

    {%- set unique_key = asked.key + (['version_number'] if asked.is_history else []) -%}
    {%- set added = ['is_tied', 'unknown_columns'] + sender.get('notes', {}) | list
        + (['_checksum', '_definition'] + resequencer.memory_columns() | list if resequencer.is_incremental_model() else []) -%}
    {%- set asked = dict(asked, key=asked.key | map('trim', '`') | list) -%}
    {%- set asked = resequencer.with_state_columns(asked, resequencer._columns_of(relation, asked), added) -%}
    {%- do resequencer.check_merge_config(unique_key, asked.written if asked.columns else none) -%}

    {#- A late version can supply a missing value, and two periods then become one. -#}
    {%- for name in asked.track if resequencer.keeps_earlier_value(name, asked) or sender -%}
        {%- do resequencer.refuse_incremental_model('Tracking the column ' ~ name ~ ', whose earlier values can change,') -%}
    {%- endfor -%}
    {%- do return(asked) -%}
{%- endmacro %}

{% macro _columns_of(relation, asked) -%}
    {#- The key and the chosen columns as {name: SQL}. It is empty if all columns are chosen and their names are not known. -#}
    {%- set chosen = asked.columns if asked.columns is not none else resequencer._column_names(relation, asked) -%}
    {%- if chosen is none -%}{%- do return({}) -%}{%- endif -%}

    {%- set named, columns = resequencer.named_columns(chosen), {} -%}
    {%- set other_keys = asked.key | reject('in', named) | list -%}
    {%- for name in other_keys -%}{%- do columns.update({name: resequencer.quoted_name(name)}) -%}{%- endfor -%}
    {%- for name in named if name | lower not in other_keys | map('lower') | list -%}{%- do columns.update({name: named[name]}) -%}{%- endfor -%}
    {%- do return(columns) -%}
{%- endmacro %}

{% macro _column_names(relation, asked) -%}
    {#- The input's columns, or none if they cannot be looked up. -#}
    {%- set mentioned = asked.unchanged_when | list + asked.track + (asked.ignore_nulls | list if asked.ignore_nulls is iterable else []) -%}
    {%- if execute and resequencer.is_cte(relation) -%}
        {%- set needs_names = mentioned or asked.ignore_nulls or asked.truncated_when or asked.deleted_when == 'is_deleted' -%}
        {%- do resequencer.check_argument(not needs_names, 'columns', none, 'given with these arguments if the input is no table or view') -%}
        {%- do return(resequencer._names_in_place_of_json()) -%}
    {%- elif not execute or (flags.WHICH not in ['run', 'build'] and relation is not string and load_relation(relation) is none) -%}
        {%- do return((asked.key + mentioned) | unique | list) -%}
    {%- endif -%}

    {#- The result's own column replaces one that has its name and its meaning. -#}
    {%- set replaced = ['is_deleted' if asked.deleted_when == 'is_deleted', 'valid_from' if asked.changed_at == 'valid_from'] | select | list -%}
    {%- do return(resequencer.types_of_columns(relation) | reject('in', replaced) | list) -%}
{%- endmacro %}

{% macro _names_in_place_of_json() -%}
    {#- Stored rows are matched with a CTE's columns through JSON. If that would change a value, the stored names serve instead. -#}
    {%- set types = resequencer.types_of_columns(this) if resequencer.is_incremental_model() and is_incremental() else {} -%}
    {%- set ours = ['is_deleted', 'is_tied', 'unknown_columns', '_row_count', '_checksum', '_oldest', '_definition']
        + resequencer.memory_columns() | list
        + (['valid_from', 'valid_to', 'is_current', 'version_number'] if 'version_number' in resequencer.configured_key() else []) -%}
    {%- for type in types.values() if resequencer.is_changed_by_json(type) -%}
        {%- do return(types | reject('in', ours) | list) -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}
