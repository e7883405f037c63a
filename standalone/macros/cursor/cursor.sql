{#- The arguments loaded_at and lookback. A load is a whole number, or a time in microseconds since 1970. -#}

{% macro check_cursor_arguments(loaded_at, lookback) -%}
    {%- do resequencer.check_sql_argument('loaded_at', loaded_at) -%}
    {%- if lookback is not none -%}
        {%- do resequencer.check_argument(loaded_at, 'loaded_at', none, 'given with lookback') -%}
        {%- set is_valid = resequencer.lookback_in(lookback, 'timestamp') is not none
            or resequencer.lookback_in(lookback, 'bigint') is not none -%}
        {%- do resequencer.check_argument(is_valid, 'lookback', lookback, "a duration such as '10m', or a whole number") -%}
    {%- endif -%}
{%- endmacro %}

{% macro load_cursor(relation, loaded_at, lookback, stored_runs, follows_all_loads=false) -%}
    {#-
        The `cursor` of an incremental model. Each stored run has its `load`, `load_type`, `first_load` and `first_load_rows`.
          load              the newest stored load, or none
          type              the type of loaded_at, if it is known
          unread_filter     the condition for the input rows that this run reads. unread_rows counts them, if a query has done that
          first_load        the lowest load that the model has seen. first_load_rows counts the input's rows up to that load
          reached           the load to store, unless a row has a higher one. With follows_all_loads, it is the newest of the input
          has_passed_loads  whether that is higher than the stored one
    -#}
    {%- set input_type = resequencer.types_of_expressions(relation, [loaded_at] | select | list).get(loaded_at) -%}
    {%- set stored = resequencer._newest_run(stored_runs, input_type) -%}
    {%- set type = input_type or stored.load_type -%}
    {%- if type -%}{%- do resequencer._check_load_type(type, loaded_at, lookback) -%}{%- endif -%}

    {%- set cursor = dict(stored, type=type, unread_filter='true', reached=stored.load, has_passed_loads=false) -%}
    {%- if stored.load is not none -%}
        {%- do cursor.update({'unread_filter': resequencer.is_from_cursor_on(stored.load, type, loaded_at, lookback)}) -%}
    {%- endif -%}
    {%- if not input_type or resequencer.is_partial_run() -%}{%- do return(cursor) -%}{%- endif -%}

    {%- do cursor.update(resequencer.check_skipped_loads(relation, loaded_at, lookback, cursor)) -%}
    {#- The model's query comes later, so it reads every row that the check has seen. -#}
    {%- set newest = cursor.pop('newest_load') -%}
    {%- if follows_all_loads and newest is not none and (stored.load is none or newest > stored.load) -%}
        {%- do cursor.update({'reached': newest, 'has_passed_loads': true}) -%}
    {%- endif -%}
    {%- do return(cursor) -%}
{%- endmacro %}

{% macro load_number(loaded_at) -%}
    {#- SQL for a row's load as a bigint. A time without a zone counts as UTC. -#}
    case
        when typeof({{ loaded_at }}) = 'timestamp' then unix_micros(try_cast({{ loaded_at }} as timestamp))
        when typeof({{ loaded_at }}) in ('date', 'timestamp_ntz')
            then unix_micros(timestamp(string(cast(string({{ loaded_at }}) as timestamp_ntz)) || 'Z'))
        when typeof({{ loaded_at }}) rlike '{{ resequencer._whole_number_types() }}' then try_cast(string({{ loaded_at }}) as bigint)
        else raise_error('The argument loaded_at must be a time or a whole number. Fix: cast it from ' || typeof({{ loaded_at }}))
    end
{%- endmacro %}

{% macro load_for_cursor(load, type) -%}
    {#-
        SQL for a load as the cursor counts it. A time in the future would hide all loads until then, so it does not count yet.
        A time without a zone must have passed both in UTC and in the session's zone.
    -#}
    case
        when {{ type }} not rlike '^(date|time)' then {{ load }}
        when {{ load }} <= unix_micros(now()) and (
            {{ type }} = 'timestamp' or {{ load }} <= unix_micros(timestamp(string(localtimestamp()) || 'Z'))
        ) then {{ load }}
    end
{%- endmacro %}

{% macro is_from_cursor_on(load, type, loaded_at, lookback) -%}
    {#- The bound is a constant of the column's type, so that Spark skips files. -#}
    {%- do resequencer._check_load_type(type, loaded_at, lookback) -%}
    {%- set first = load - resequencer.lookback_in(lookback, type) -%}
    (({{ loaded_at }}) >= {{ resequencer.load_literal(first, type) }} or ({{ loaded_at }}) is null)
{%- endmacro %}

{% macro load_literal(load, type) -%}
    {%- set day = 'date_from_unix_date(' ~ load // 86400000000 ~ ')' -%}
    {%- do return({
        'timestamp': 'timestamp_micros(' ~ load ~ ')',
        'timestamp_ntz': 'cast(' ~ day ~ ' as timestamp_ntz) + interval ' ~ load % 86400000000 ~ ' microseconds',
        'date': day,
    }.get(type, load)) -%}
{%- endmacro %}

{% macro _check_load_type(type, loaded_at, lookback) -%}
    {%- do resequencer.check_argument(
        resequencer._is_time(type) or modules.re.match(resequencer._whole_number_types(), type), 'loaded_at', loaded_at,
        'a time or a whole number. Its type is ' ~ type ~ ', so cast it with timestamp() or bigint()'
    ) -%}
    {%- set wanted = "a duration such as '10m'" if resequencer._is_time(type) else 'a whole number' -%}
    {%- do resequencer.check_argument(
        resequencer.lookback_in(lookback, type) is not none, 'lookback', lookback, wanted ~ ', because loaded_at has the type ' ~ type
    ) -%}
{%- endmacro %}

{% macro _newest_run(stored_runs, input_type) -%}
    {#- A cursor of numbers says nothing about times, nor the reverse. -#}
    {%- set newest = {'load': none, 'load_type': none, 'first_load': none, 'first_load_rows': none} -%}
    {%- for run in stored_runs | rejectattr('load', 'none') -%}
        {%- set is_comparable = not input_type or resequencer._is_time(input_type) == resequencer._is_time(run.load_type) -%}
        {%- set is_newer = newest.load is none or [run.load, run.first_load_rows or 0] > [newest.load, newest.first_load_rows or 0] -%}
        {%- if is_comparable and is_newer -%}
            {%- for name in newest | list -%}{%- do newest.update({name: run[name]}) -%}{%- endfor -%}
        {%- endif -%}
    {%- endfor -%}
    {#- Release 0.6.0 has stored times of up to a day ahead. The loads that such a time has hidden lie within the day before it. -#}
    {%- if resequencer._is_time(newest.load_type) and newest.load > run_started_at.timestamp() * 1000000 -%}
        {%- do newest.update({'load': newest.load - resequencer.microseconds_of_duration('1d')}) -%}
    {%- endif -%}
    {%- do return(newest) -%}
{%- endmacro %}

{% macro lookback_in(lookback, type) -%}
    {#- The lookback in the unit of a load of this type, or none if it is of the other kind. -#}
    {%- if lookback is none -%}{%- do return(0) -%}{%- endif -%}
    {%- if resequencer._is_time(type) -%}{%- do return(resequencer.microseconds_of_duration(lookback)) -%}{%- endif -%}
    {%- if modules.re.fullmatch('[0-9]+', lookback | string) -%}{%- do return(lookback | int) -%}{%- endif -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro _is_time(type) -%}
    {%- do return(type in ['timestamp', 'timestamp_ntz', 'date']) -%}
{%- endmacro %}

{% macro _whole_number_types() -%}
    ^((tiny|small|big)?int|decimal[(][0-9]+,0[)])$
{%- endmacro %}
