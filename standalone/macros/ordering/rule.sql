{% macro ordering_rule(
    relation, sequence, number, arrived_at, bake_time, start, is_last, total, tiebreak, as_of, prefix,
    max_lag=none, loaded_at=none, lookback=none
) -%}
    {#- The checked arguments of resequence, sequence_status and missing_numbers. Most values are SQL. Those in `given` are not. -#}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_sql_argument('number', number, is_optional=false) -%}
    {%- do resequencer.check_sql_argument('arrived_at', arrived_at) -%}
    {%- do resequencer.check_argument(arrived_at or bake_time is none, 'arrived_at', none, 'given with bake_time') -%}
    {%- do resequencer.check_sql_argument('is_last', is_last) -%}
    {%- do resequencer.check_sql_argument('total', total | string if total is integer else total) -%}

    {%- set is_number = modules.re.fullmatch('-?[0-9]+', start | string) and -(2 ** 63) <= start | int < 2 ** 63 -%}
    {%- do resequencer.check_argument(is_number or start == 'auto', 'start', start, "a whole number of 64 bits or 'auto'") -%}
    {%- set starts_at_lowest = not is_number and bake_time is none -%}

    {%- do resequencer.check_prefix(prefix) -%}
    {%- do resequencer.check_cursor_arguments(loaded_at, lookback, takes_all=true) -%}

    {%- set columns = resequencer.list_argument('sequence', sequence) -%}
    {%- do return({
        'sequence': columns,
        'sequence_key': resequencer.sequence_key_of(columns),
        'number': number,
        'arrived_at': arrived_at or 'timestamp_seconds(0)',
        'tiebreak': resequencer.list_argument('tiebreak', tiebreak),
        'bake_us': resequencer._bake_time_us(bake_time),
        'start': start ~ 'L' if is_number else 'lowest_number' if starts_at_lowest else 'bigint(null)',
        'has_last': is_last is not none or total is not none,
        'is_last': is_last or 'null',
        'total': 'null' if total is none or starts_at_lowest else total,
        'clock': resequencer.clock_of(as_of, max_lag),
        'max_lag_us': resequencer.microseconds_of_duration(max_lag),
        'prefix': prefix,
        'loaded_at': loaded_at,
        'lookback': lookback,
        'given': {
            'start': start, 'is_last': is_last, 'total': total, 'as_of': as_of, 'bake_us': resequencer.microseconds_of_duration(bake_time),
        },
    }) -%}
{%- endmacro %}

{% macro check_prefix(prefix) -%}
    {%- set is_name = prefix is string and modules.re.fullmatch('([A-Za-z_][A-Za-z0-9_]*)?', prefix) -%}
    {%- do resequencer.check_argument(is_name, 'prefix', prefix, "the start of a column's name, such as 'seq_'") -%}
{%- endmacro %}

{% macro _bake_time_us(bake_time) -%}
    {%- if bake_time is none -%}{%- do return('bigint(null)') -%}{%- endif -%}
    {%- set us, longest = resequencer.microseconds_of_duration(bake_time), resequencer.microseconds_of_duration('36500d') -%}
    {%- do resequencer.check_argument(us is not none, 'bake_time', bake_time, "a duration such as '500ms', '30s', '10m', '2h' or '1d'") -%}
    {%- do resequencer.check_argument(us <= longest, 'bake_time', bake_time, "at most '36500d', or none to wait forever") -%}
    {%- do return(us) -%}
{%- endmacro %}
