{% macro call_in_package(macro) -%}
    {#- Calls a macro from another project's model. There, dbt knows the package's macros only by their full names. -#}
    {%- set hidden = {} -%}
    {%- for name in resequencer -%}
        {%- do hidden.update({name: context[name]}) if name in context -%}
        {%- do context.update({name: resequencer[name]}) -%}
    {%- endfor -%}
    {%- set result = macro(*varargs) -%}
    {%- do context.update(hidden) -%}
    {%- do return(result) -%}
{%- endmacro %}

{% macro state_columns(columns, ignore_nulls) -%}
    {#- Checks the arguments, and returns {name: expression} and the names that ignore nulls. -#}
    {%- set reserved = [
        'sequence_id', 'is_deleted', 'has_gaps', 'message_id', 'batch_id', 'valid_from', 'valid_to', 'is_current', 'version_number',
    ] -%}
    {%- if not columns or columns is string or columns is not iterable or columns | reject('string') | list -%}
        {%- do setting_error('columns', 'is not a list of names or a mapping', "use ['email'] or {'tier': 'upper(body)'}") -%}
    {%- endif -%}
    {%- set named = {} -%}
    {%- for name in columns -%}
        {%- if name | lower in reserved + named | map('lower') | list or name.startswith('_') -%}
            {%- do setting_error('columns', 'has ' ~ name ~ ', a name that is taken or begins with _', 'give the column another name') -%}
        {%- endif -%}
        {%- do named.update({name: columns[name] if columns is mapping else quoted_name(name)}) -%}
    {%- endfor -%}
    {%- set filled = (named | list if ignore_nulls else []) if ignore_nulls is boolean else ignore_nulls -%}
    {%- if filled is string or filled is not iterable or filled | reject('in', named) | list -%}
        {%- do setting_error('ignore_nulls', 'is ' ~ ignore_nulls, 'use true, false or a list of some of ' ~ named | join(', ')) -%}
    {%- endif -%}
    {%- do return((named, filled)) -%}
{%- endmacro %}

{% macro check_state_model(key, definition) -%}
    {#-
        Checks the config of an incremental model. `key` is its unique key.
        The stored rows must have the same `definition`, a hash of the arguments, because only changed sequences are computed again.
    -#}
    {%- set given = config.get('unique_key') or [] -%}
    {%- if execute and config.get('materialized') == 'incremental' and (
        config.get('incremental_strategy') != 'merge' or ([given] if given is string else given | sort) != key | sort
        or config.get('file_format') != 'delta'
    ) -%}
        {%- do setting_error(
            'The config of ' ~ model.name, 'does not merge by ' ~ key | join(' and '),
            "use config(materialized='incremental', file_format='delta', incremental_strategy='merge', unique_key=" ~ key ~ ')'
        ) -%}
    {%- elif is_incremental() and run_query('select _definition from ' ~ this ~ ' limit 1').rows | rejectattr(0, 'eq', definition) | list -%}
        {%- do setting_error(model.name, 'was built with other arguments', 'restore them, or run this model once with --full-refresh') -%}
    {%- endif -%}
{%- endmacro %}

{% macro definition_hash() -%}
    {%- do return(local_md5(varargs | string)[:7] | int(base=16)) -%}
{%- endmacro %}
