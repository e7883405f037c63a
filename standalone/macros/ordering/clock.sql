{% macro clock_of(as_of, max_lag) -%}
    {#- SQL for as_of, which is a written time or already SQL. It is none for 'newest', because that depends on the rows. -#}
    {%- if max_lag is not none -%}
        {%- set lag_us = resequencer.microseconds_of_duration(max_lag) -%}
        {%- do resequencer.check_argument(
            lag_us is not none and lag_us <= resequencer.microseconds_of_duration('36500d'), 'max_lag', max_lag, "a duration such as '2h'"
        ) -%}
        {%- do resequencer.check_argument(as_of == 'newest', 'as_of', as_of, "'newest' with max_lag") -%}
    {%- endif -%}
    {%- if as_of == 'newest' -%}{%- do return(none) -%}{%- endif -%}

    {%- set text = 'current_timestamp()' if as_of in [none, 'now'] else as_of | string | trim -%}
    {%- set is_written = modules.re.fullmatch('[0-9]{4}-(0[1-9]|1[0-2])-[0-3][0-9]([T ][0-9][\\w:.+/ -]*)?', text) -%}
    {%- set is_sql = modules.re.match('(?i)current_|\\w*\\s*[(\'"]', text) -%}
    {%- do resequencer.check_argument(
        is_written or is_sql, 'as_of', as_of, "'newest', a time such as '2026-01-31T12:00:00Z', or SQL for one"
    ) -%}
    {%- do return("'" ~ text ~ "'" if is_written else text) -%}
{%- endmacro %}

{% macro with_clock(rule, relation) -%}
    {#- The rule, with the clock of as_of='newest' over these rows. Without an arrival, it lies before all valid times. -#}
    {%- set newest -%}
        (
            select timestamp_micros(greatest(
                max(if(us <= unix_micros(now()), us, null)), unix_micros(now()) - {{ rule.max_lag_us | tojson }}, -62135596800000000
            ))
            from (select {{ resequencer.microseconds_of_time('at') }} as us from ({{ relation }}))
        )
    {%- endset -%}
    {%- do return(dict(rule, clock=rule.clock or newest)) -%}
{%- endmacro %}
