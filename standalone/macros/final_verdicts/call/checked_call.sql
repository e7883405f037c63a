{% macro checked_call(relation, store, loaded_at, lookback, overrides, given) -%}
    {#- The ordering_rule of a call of resequence, with its `overrides`. It has `loaded_at` only if the verdicts are final. -#}
    {%- set is_final, is_strict = store is not none or loaded_at is not none, given.strict_bake_time -%}
    {%- do resequencer.check_sql_argument('arrived_at', given.arrived_at, is_optional=false) -%}
    {%- do resequencer.check_argument(
        given.start != 'auto' or given.bake_time is not none, 'bake_time', none, "given with start='auto'"
    ) -%}
    {%- do resequencer.check_argument(
        is_strict is none or (is_strict is boolean and (is_final or is_strict)), 'strict_bake_time', is_strict,
        'true or false' if is_final else 'true, because the call has no store'
    ) -%}

    {%- set arguments = dict(
        given,
        as_of='newest' if given.as_of is none and is_final else given.as_of,
        strict_bake_time=not is_final if is_strict is none else is_strict
    ) -%}
    {%- set load = given.arrived_at if loaded_at is none and is_final else loaded_at -%}
    {%- set rule = resequencer.ordering_rule(relation, loaded_at=load, lookback=lookback, **arguments) -%}
    {%- set rule = dict(rule, overrides=resequencer._checked_overrides(overrides, rule), is_as_parsed=resequencer._is_as_parsed(given)) -%}
    {%- do resequencer.configure_final_model(relation, store, rule, arguments) if is_final -%}
    {%- do return(rule) -%}
{%- endmacro %}

{% macro _checked_overrides(relation, rule) -%}
    {#- The `relation` of the argument bake_time_overrides, and the `columns` of the sequence that it may have. -#}
    {%- if relation is none -%}{%- do return(none) -%}{%- endif -%}
    {%- set plain = [] -%}
    {%- for sql in rule.sequence if modules.re.fullmatch('\\w+|(`[^`]*`)+', sql) -%}{%- do plain.append(sql) -%}{%- endfor -%}
    {%- do resequencer.check_argument(
        relation is string or relation.identifier is defined, 'bake_time_overrides', relation, 'a ref(), a source() or the name of a table'
    ) -%}
    {#- The message names no relation, because a ref() gives the model itself during the parse. -#}
    {%- if not (rule.loaded_at and plain) -%}
        {%- do exceptions.raise_compiler_error(
            'The argument bake_time_overrides must be left out, because '
            ~ ('sequence names no column.' if rule.loaded_at else 'it needs store.')
        ) -%}
    {%- endif -%}
    {%- do return({'relation': relation, 'columns': plain}) -%}
{%- endmacro %}

{% macro _is_as_parsed(given) -%}
    {#- Whether the arguments that identify a row were the same during the parse. One that comes from a query was not. -#}
    {%- set parsed = ((model.config or {}).get('meta') or {}).get('resequencer_arguments', {}) if execute else {} -%}
    {%- for name in ['sequence', 'number', 'sort_key', 'message_id', 'prefix'] if tojson(parsed.get(name)) != tojson(given[name]) -%}
        {%- do return(false) -%}
    {%- endfor -%}
    {%- do return(true) -%}
{%- endmacro %}
