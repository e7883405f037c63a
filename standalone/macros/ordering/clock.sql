{% macro clock_of(as_of, max_lag) -%}
    {#- The `clock` of a rule. It `follows_data`, or it is SQL: a `constant` timestamp, or a `given` value of any type. -#}
    {%- if max_lag is not none -%}
        {%- set lag_us = resequencer.microseconds_of_duration(max_lag) -%}
        {%- do resequencer.check_argument(
            lag_us is not none and lag_us <= resequencer.microseconds_of_duration('36500d'), 'max_lag', max_lag, "a duration such as '2h'"
        ) -%}
        {%- do resequencer.check_argument(as_of == 'newest', 'as_of', as_of, "'newest' with max_lag") -%}
    {%- endif -%}

    {%- set text = 'now' if as_of is none else as_of | string | trim -%}
    {%- set is_written = modules.re.fullmatch('[0-9]{4}-(0[1-9]|1[0-2])-[0-3][0-9]([T ][0-9][\\w:.+/ -]*)?', text) -%}
    {%- set is_sql = modules.re.match('(?i)current_|\\w*\\s*[(\'"]', text) -%}
    {%- do resequencer.check_argument(
        is_written or is_sql or text in ['now', 'newest'], 'as_of', as_of, "'newest', a time such as '2026-01-31T12:00:00Z', or SQL for one"
    ) -%}

    {%- set is_exact = modules.re.fullmatch('[0-9-]{10}[T ][0-9]{2}:[0-9]{2}:[0-9.]+(Z|[+-][0-9]{2}:[0-9]{2})', text) -%}
    {%- set constant = 'now()' if text == 'now' else "timestamp '" ~ text ~ "'" if is_exact else none -%}
    {%- do return({
        'follows_data': text == 'newest',
        'is_current_time': text == 'now',
        'max_lag_us': resequencer.microseconds_of_duration(max_lag),
        'constant': constant,
        'given': none if constant or text == 'newest' else "'" ~ text ~ "'" if is_written else text,
    }) -%}
{%- endmacro %}

{% macro clock_at_newest(clock, newest_us) -%}
    {#- A clock that follows the data is a constant if the newest arrival is known. That saves the query two scans. -#}
    {%- if not clock.follows_data or newest_us is none -%}{%- do return(clock) -%}{%- endif -%}
    {%- set us = newest_us if clock.max_lag_us is none else 'greatest(' ~ newest_us ~ ', unix_micros(now()) - ' ~ clock.max_lag_us ~ ')' -%}
    {%- do return(dict(clock, follows_data=false, constant='timestamp_micros(' ~ us ~ ')')) -%}
{%- endmacro %}

{% macro newest_clock(rule, earliest_us, arrivals) -%}
    {#- `arrivals` is the rest of a `from` clause, with the rows that may move the clock. -#}
    _clock as (

        -- The clock is the newest arrival. It never goes back. A time that is in the future when its row lands never counts.
        select greatest(
            max(if(arrived_us <= unix_micros(now()), arrived_us, null)),
            {%- if rule.clock.max_lag_us is not none %}
            unix_micros(now()) - {{ rule.clock.max_lag_us }}, -- max_lag
            {%- endif %}
            {%- if earliest_us is none %}
            -62135596800000000 -- the year 1
            {%- else %}
            {{ earliest_us }} -- the previous run's clock
            {%- endif %}
        ) as clock_us
        from {{ arrivals }}

    ),
{%- endmacro %}

{% macro clock_us(rule, earliest_us) -%}
    {#- SQL over `_typed_rows`. -#}
    {%- if rule.clock.follows_data -%}{%- do return('(select clock_us from _clock)') -%}{%- endif -%}
    {%- set given = resequencer.microseconds_of_time('given_clock', rule.types.get(rule.clock.given)) -%}
    {%- set checked = 'coalesce(' ~ given ~ ", raise_error('The argument as_of is not a valid time.'))" -%}
    {%- set clock = 'unix_micros(' ~ rule.clock.constant ~ ')' if rule.clock.constant else checked -%}
    {%- do return(clock if earliest_us is none else 'greatest(' ~ clock ~ ', ' ~ earliest_us ~ ')') -%}
{%- endmacro %}
