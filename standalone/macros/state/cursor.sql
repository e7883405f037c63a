{% macro check_cursor_arguments(asked) -%}
    {%- do resequencer.check_sql_argument('loaded_at', asked.loaded_at) -%}
    {%- if asked.lookback is not none -%}
        {%- do resequencer.check_argument(asked.loaded_at, 'loaded_at', none, 'given with lookback') -%}
        {%- set is_valid = resequencer._lookback_of(asked, true) is not none or resequencer._lookback_of(asked, false) is not none -%}
        {%- do resequencer.check_argument(is_valid, 'lookback', asked.lookback, "a duration such as '10m', or a whole number") -%}
    {%- endif -%}
{%- endmacro %}

{% macro load_number(loaded_at) -%}
    {#- SQL for a row's load as a bigint. A time counts microseconds, and one without a zone counts as UTC. -#}
    case
        when typeof({{ loaded_at }}) = 'timestamp' then unix_micros(try_cast({{ loaded_at }} as timestamp))
        when typeof({{ loaded_at }}) in ('date', 'timestamp_ntz')
            then unix_micros(timestamp(string(cast(string({{ loaded_at }}) as timestamp_ntz)) || 'Z'))
        when typeof({{ loaded_at }}) rlike '{{ resequencer._whole_number_types() }}' then try_cast(string({{ loaded_at }}) as bigint)
        else raise_error('The argument loaded_at must be a time or a whole number. Fix: cast it from ' || typeof({{ loaded_at }}))
    end
{%- endmacro %}

{% macro check_load_type(type, asked) -%}
    {%- set is_time = type in ['timestamp', 'timestamp_ntz', 'date'] -%}
    {%- do resequencer.check_argument(
        is_time or modules.re.match(resequencer._whole_number_types(), type), 'loaded_at', asked.loaded_at,
        'a time or a whole number. Its type is ' ~ type ~ ', so cast it with timestamp() or bigint()'
    ) -%}
    {%- do resequencer.check_argument(
        resequencer._lookback_of(asked, is_time) is not none, 'lookback', asked.lookback,
        ("a duration such as '10m'" if is_time else 'a whole number') ~ ', because loaded_at has the type ' ~ type
    ) -%}
{%- endmacro %}

{% macro is_from_cursor_on(cursor, type, asked) -%}
    {#- The condition for the input rows that a run reads. Its bound is a constant of the column's type, so that Spark skips files. -#}
    {%- do resequencer.check_load_type(type, asked) -%}
    {%- set first = cursor - resequencer._lookback_of(asked, type in ['timestamp', 'timestamp_ntz', 'date']) -%}
    {%- set day = 'date_from_unix_date(' ~ first // 86400000000 ~ ')' -%}
    {%- set bound = {
        'timestamp': 'timestamp_micros(' ~ first ~ ')',
        'timestamp_ntz': 'cast(' ~ day ~ ' as timestamp_ntz) + interval ' ~ first % 86400000000 ~ ' microseconds',
        'date': day,
    }.get(type, first) -%}
    (({{ asked.loaded_at }}) >= {{ bound }} or ({{ asked.loaded_at }}) is null)
{%- endmacro %}

{% macro warn_of_restarted_loads(relation, asked, stored) -%}
    {#- Unlike a time, a load number can start again, as when its table is recreated. -#}
    {%- set any_row = 'select 1 from ' ~ relation -%}
    {%- if modules.re.match(resequencer._whole_number_types(), stored.load_type)
        and not run_query(any_row ~ ' where ' ~ stored.is_unread ~ ' limit 1').rows and run_query(any_row ~ ' limit 1').rows -%}
        {%- do resequencer.warn_of_input(
            'The run reads no row, because ' ~ asked.loaded_at ~ ' is below ' ~ stored.cursor ~ ' in the whole input.'
            ~ " If the numbers have restarted, write loaded_at='" ~ asked.loaded_at ~ ' + ' ~ (stored.cursor + 1) ~ "'."
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _lookback_of(asked, is_time) -%}
    {#- The lookback in the unit of load_number, or none if it is of the other kind. -#}
    {%- set text = '0' if asked.lookback is none else asked.lookback | string -%}
    {%- if is_time -%}{%- do return(resequencer.microseconds_of_duration(text)) -%}{%- endif -%}
    {%- do return(text | int if modules.re.fullmatch('[0-9]+', text) else none) -%}
{%- endmacro %}

{% macro _whole_number_types() -%}
    ^((tiny|small|big)?int|decimal[(][0-9]+,0[)])$
{%- endmacro %}
