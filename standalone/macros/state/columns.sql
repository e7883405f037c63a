{% macro named_columns(columns) -%}
    {#- The argument `columns` as {name: SQL}. -#}
    {%- set is_valid = columns and columns is not string and columns is iterable and not columns | reject('string') | list -%}
    {%- do resequencer.check_argument(is_valid, 'columns', columns, "a list such as ['email'], or a mapping such as {'tier': 'upper(body)'}") -%}
    {%- set named = {} -%}
    {%- for name in columns -%}
        {%- do named.update({name: columns[name] if columns is mapping else resequencer.quoted_name(name)}) -%}
    {%- endfor -%}
    {%- do return(named) -%}
{%- endmacro %}

{% macro with_state_columns(asked, columns, added) -%}
    {#-
        The arguments, with the entries that depend on the columns. `added` names the result's further columns for this source.
          columns  {name: SQL}
          written  the names of all columns of the result
          filled   the columns that ignore nulls
          own      the fields of a version's struct `own`: the columns, and a flag for each entry of unchanged_when
    -#}
    {%- set written = ['is_deleted'] + added + (['valid_from', 'valid_to', 'is_current', 'version_number'] if asked.is_history else []) -%}
    {%- for name in columns -%}
        {%- if name | lower in written | map('lower') | list -%}
            {%- do exceptions.raise_compiler_error('The name ' ~ name ~ ' is taken, so give that column another name in the argument columns.') -%}
        {%- endif -%}
        {%- do written.append(name) -%}
    {%- endfor -%}

    {%- set filled = (columns | list if asked.ignore_nulls else []) if asked.ignore_nulls is boolean else asked.ignore_nulls -%}
    {%- for argument, names in {'ignore_nulls': filled, 'unchanged_when': asked.unchanged_when, 'track': asked.track}.items() -%}
        {%- set is_valid = names is iterable and names is not string and not names | reject('in', columns) | list -%}
        {%- do resequencer.check_argument(is_valid, argument, asked[argument], 'limited to the columns ' ~ columns | list) -%}
    {%- endfor -%}

    {%- set own = columns.copy() -%}
    {%- for name, condition in asked.unchanged_when.items() -%}
        {%- do own.update({'_unchanged_' ~ name: '(' ~ condition ~ ') is true'}) -%}
    {%- endfor -%}
    {%- do return(dict(asked, columns=columns, written=written, filled=filled, own=own)) -%}
{%- endmacro %}

{% macro key_columns(asked) -%}
    {#- The key of an input row as {name: SQL}. -#}
    {%- set key = resequencer.named_columns(asked.key) -%}
    {%- for name in asked.key if name in asked.columns -%}{%- do key.update({name: asked.columns[name]}) -%}{%- endfor -%}
    {%- do return(key) -%}
{%- endmacro %}

{% macro keeps_earlier_value(name, asked) -%}
    {#- SQL over a version: whether it leaves this column as it was. It is empty if no version can. -#}
    {%- do return([
        'own.' ~ resequencer.quoted_name(name) ~ ' is null' if name in asked.filled,
        'own.' ~ resequencer.quoted_name('_unchanged_' ~ name) if name in asked.unchanged_when,
    ] | select | join(' or ')) -%}
{%- endmacro %}

{% macro source_version_number(name, asked, of_key) -%}
    {#- SQL over states_of_versions: the number of the newest version that sets or clears a kept column. -#}
    max(if(clears or not ({{ resequencer.keeps_earlier_value(name, asked) }}), version_number, 0)) over {{ of_key }}
{%- endmacro %}

{% macro changed_arguments_error() -%}
    {%- do return(
        model.name ~ ' was built with other arguments. Fix: restore them, or run this model once with --full-refresh.'
        ~ ' A full refresh loses the history that the input no longer has, as after retention.'
    ) -%}
{%- endmacro %}
