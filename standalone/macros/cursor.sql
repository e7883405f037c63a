{#- The arguments loaded_at and lookback. A load is a whole number, or a time in microseconds since 1970. -#}

{% macro check_cursor_arguments(loaded_at, lookback) -%}
    {%- do resequencer.check_sql_argument('loaded_at', loaded_at) -%}
    {%- if lookback is not none -%}
        {%- do resequencer.check_argument(loaded_at, 'loaded_at', none, 'given with lookback') -%}
        {%- set is_valid = resequencer._lookback_in(lookback, 'timestamp') is not none
            or resequencer._lookback_in(lookback, 'bigint') is not none -%}
        {%- do resequencer.check_argument(is_valid, 'lookback', lookback, "a duration such as '10m', or a whole number") -%}
    {%- endif -%}
{%- endmacro %}

{% macro load_cursor(relation, loaded_at, lookback, stored_runs) -%}
    {#-
        The `cursor` of an incremental model. Each of the stored runs has a `load` and its `load_type`.
          load           the newest stored load, or none
          type           the type of loaded_at, if it is known
          unread_filter  the condition for the input rows that this run reads
    -#}
    {%- set newest = stored_runs | rejectattr('load', 'none') | sort(attribute='load') | last -%}
    {%- set can_query = loaded_at and resequencer.can_be_queried(relation, [loaded_at]) -%}
    {%- if not newest -%}
        {%- if can_query -%}
            {%- set loads = '(select ' ~ loaded_at ~ ' as load from ' ~ relation ~ ')' -%}
            {%- do resequencer._check_load_type(resequencer.types_of_columns(loads)['load'], loaded_at, lookback) -%}
        {%- endif -%}
        {%- do return({'load': none, 'type': none, 'unread_filter': 'true'}) -%}
    {%- endif -%}

    {%- set cursor = {
        'load': newest.load,
        'type': newest.load_type,
        'unread_filter': resequencer.is_from_cursor_on(newest.load, newest.load_type, loaded_at, lookback),
    } -%}
    {%- if can_query and not resequencer.is_partial_run() -%}
        {%- do resequencer._warn_of_restarted_loads(relation, loaded_at, cursor) -%}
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
    {#- SQL for a load as the cursor counts it. A time in the future would hide all loads until then. A day allows for a missing zone. -#}
    if({{ type }} rlike '^(date|time)' and {{ load }} > unix_micros(now() + interval 1 day), null, {{ load }})
{%- endmacro %}

{% macro is_from_cursor_on(load, type, loaded_at, lookback) -%}
    {#- The bound is a constant of the column's type, so that Spark skips files. -#}
    {%- do resequencer._check_load_type(type, loaded_at, lookback) -%}
    {%- set first = load - resequencer._lookback_in(lookback, type) -%}
    (({{ loaded_at }}) >= {{ resequencer._load_literal(first, type) }} or ({{ loaded_at }}) is null)
{%- endmacro %}

{% macro _load_literal(load, type) -%}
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
        resequencer._lookback_in(lookback, type) is not none, 'lookback', lookback, wanted ~ ', because loaded_at has the type ' ~ type
    ) -%}
{%- endmacro %}

{% macro _warn_of_restarted_loads(relation, loaded_at, cursor) -%}
    {#- Unlike a time, a load number can start again, as when its table is recreated. -#}
    {%- set any_row = 'select 1 from ' ~ relation -%}
    {%- if not resequencer._is_time(cursor.type)
        and not run_query(any_row ~ ' where ' ~ cursor.unread_filter ~ ' limit 1').rows and run_query(any_row ~ ' limit 1').rows -%}
        {%- do resequencer.warn_of_input(
            'The run reads no row, because ' ~ loaded_at ~ ' is below ' ~ cursor.load ~ ' in the whole input.'
            ~ " If the numbers have restarted, write loaded_at='" ~ loaded_at ~ ' + ' ~ (cursor.load + 1) ~ "'."
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _lookback_in(lookback, type) -%}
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
