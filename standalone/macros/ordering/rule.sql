{% macro ordering_rule(
    relation, sequence, number, arrived_at, bake_time, start, is_last, total, tiebreak, as_of, prefix,
    max_lag=none, loaded_at=none, lookback=none, end=none
) -%}
    {#-
        The checked arguments of resequence, sequence_status and missing_numbers. Most values are SQL, or none if the call lacks them.
        Those in `given` are as the call wrote them. with_input_types adds further entries.
          start  the first number. It is none if the bake time finds it, and 'lowest_number' for 'auto' without a bake time
    -#}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_sql_argument('number', number, is_optional=false) -%}
    {%- do resequencer.check_sql_argument('arrived_at', arrived_at) -%}
    {%- do resequencer.check_argument(arrived_at or bake_time is none, 'arrived_at', none, 'given with bake_time') -%}
    {%- do resequencer.check_sql_argument('is_last', is_last) -%}
    {%- do resequencer.check_sql_argument('total', total | string if total is integer else total) -%}

    {%- set is_number = modules.re.fullmatch('-?[0-9]+', start | string) and -(2 ** 63) <= start | int < 2 ** 63 -%}
    {%- do resequencer.check_argument(is_number or start == 'auto', 'start', start, "a whole number of 64 bits or 'auto'") -%}

    {%- do resequencer.check_end(end) -%}
    {%- do resequencer.check_prefix(prefix) -%}
    {%- do resequencer.check_cursor_arguments(loaded_at, lookback, takes_all=true) -%}

    {%- set columns = resequencer.list_argument('sequence', sequence) -%}
    {%- do return({
        'sequence': columns,
        'sequence_key': resequencer.sequence_key_of(columns),
        'number': number,
        'arrived_at': arrived_at,
        'tiebreak': resequencer.list_argument('tiebreak', tiebreak),
        'bake_us': resequencer._bake_time_us(bake_time),
        'start': start ~ 'L' if is_number else 'lowest_number' if bake_time is none else none,
        'has_last': is_last is not none or (total is not none and start != 'auto'),
        'is_last': is_last,
        'total': none if total is none else total | string,
        'end': none if end is none else end | string,
        'clock': resequencer.clock_of(as_of, max_lag),
        'prefix': prefix,
        'loaded_at': loaded_at,
        'lookback': lookback,
        'given': {'start': start, 'is_last': is_last, 'total': total, 'as_of': as_of},
    }) -%}
{%- endmacro %}

{% macro check_prefix(prefix) -%}
    {%- set is_name = prefix is string and modules.re.fullmatch('([A-Za-z_][A-Za-z0-9_]*)?', prefix) -%}
    {%- do resequencer.check_argument(is_name, 'prefix', prefix, "the start of a column's name, such as 'seq_'") -%}
{%- endmacro %}

{% macro check_end(end) -%}
    {%- if end is none -%}{%- do return(none) -%}{%- endif -%}
    {%- do resequencer.check_argument(
        (end is string and end | trim) or (end is integer and end is not boolean), 'end', end, 'a whole number, or SQL for one'
    ) -%}
    {%- do resequencer.check_argument(
        not modules.re.match('[0-9]{4}-[0-9]{2}-[0-9]{2}', end | string), 'end', end, "a whole number, such as unix_date(date '2026-01-31')"
    ) -%}
{%- endmacro %}

{% macro _bake_time_us(bake_time) -%}
    {%- if bake_time is none -%}{%- do return(none) -%}{%- endif -%}
    {%- set us, longest = resequencer.microseconds_of_duration(bake_time), resequencer.microseconds_of_duration('36500d') -%}
    {%- do resequencer.check_argument(us is not none, 'bake_time', bake_time, "a duration such as '500ms', '30s', '10m', '2h' or '1d'") -%}
    {%- do resequencer.check_argument(us <= longest, 'bake_time', bake_time, "at most '36500d', or none to wait forever") -%}
    {%- do return(us) -%}
{%- endmacro %}
