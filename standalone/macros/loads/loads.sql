{#- A load is a bigint (load_number). Its `type` is that of loaded_at, or 'time text' for text with a date or a time. -#}

{% macro load_number(sql, type=none) -%}
    {#-
        A load as a bigint. A time counts microseconds since 1970. Text with a number of up to 12 digits counts millionths,
        which keeps the fraction of epoch seconds.
    -#}
    {%- set text = resequencer.text_of(sql, type) -%}
    {%- set of_text -%}
        coalesce(
            bigint(try_cast({{ text }} as decimal(18, 6)) * 1000000),
            try_cast(try_cast({{ text }} as decimal(19, 0)) as bigint),
            unix_micros({{ resequencer.parse_time(text) | indent(4) }})
        )
    {%- endset -%}
    {%- set without_zone = resequencer.microseconds_without_zone(text) -%}
    {%- set of_any -%}
        case
            when typeof({{ sql }}) = 'timestamp' then unix_micros(try_cast({{ sql }} as timestamp))
            when typeof({{ sql }}) in ('date', 'timestamp_ntz') then {{ without_zone }}
            when typeof({{ sql }}) rlike '^({{ resequencer.whole_number_types() }})$' then try_cast({{ text }} as bigint)
            when startswith(typeof({{ sql }}), 'string') then {{ of_text | indent(4) }}
            else raise_error('The argument loaded_at must be a time, a whole number or text. Fix: cast it from ' || typeof({{ sql }}))
        end
    {%- endset -%}
    {%- do return(resequencer.conversion(type, {
        'timestamp': 'unix_micros(' ~ sql ~ ')',
        'date|timestamp_ntz': without_zone,
        resequencer.whole_number_types(): resequencer.exact_bigint(sql, type),
        'string': of_text,
        '.*': of_any,
    })) -%}
{%- endmacro %}

{% macro type_of_load(loaded_at, type=none) -%}
    {%- if type and not resequencer.is_text_load(type) -%}{%- do return(resequencer.sql_text(type)) -%}{%- endif -%}
    {%- set of_text = 'if(string(' ~ loaded_at ~ ") rlike '[0-9][-/:]|[A-Za-z]{3}.* [0-9]{4}', 'time text', 'string')" -%}
    {%- set of_any = 'if(startswith(typeof(' ~ loaded_at ~ "), 'string'), " ~ of_text ~ ', typeof(' ~ loaded_at ~ '))' -%}
    {%- do return(of_text if type else of_any) -%}
{%- endmacro %}

{% macro is_time_load(type) -%}
    {%- do return(type in ['timestamp', 'timestamp_ntz', 'date']) -%}
{%- endmacro %}

{% macro is_text_load(type) -%}
    {%- do return(modules.re.match('string|time text|(var)?char', type or '') is not none) -%}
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

{% macro passed_load(loaded_at, type) -%}
    {#- The load_for_cursor of loaded_at itself. `type` is its looked-up type, or none. -#}
    {%- set load = resequencer.load_number(loaded_at, type) -%}
    {%- if type == 'timestamp' -%}
        {%- do return('if(' ~ resequencer.operand(loaded_at) ~ ' <= now(), ' ~ load ~ ', null)') -%}
    {%- elif modules.re.fullmatch(resequencer.whole_number_types(), type or '') -%}
        {%- do return(load) -%}
    {%- endif -%}
    {#- The lambda names the load, which is long SQL for text. -#}
    transform(array({{ load }}), _load -> {{ resequencer.load_for_cursor('_load', resequencer.type_of_load(loaded_at, type)) }})[0]
{%- endmacro %}

{% macro is_time_of_query(loaded_at, type) -%}
    {%- if type == 'timestamp' -%}
        {{ resequencer.operand(loaded_at) }} = now()
    {%- else -%}
        string({{ loaded_at }}) = string(now())
    {%- endif -%}
{%- endmacro %}

{% macro loads_of_now() -%}
    {#- The loads that the current time gives, with and without its zone. -#}
    (unix_micros(now()), unix_micros(timestamp(string(localtimestamp()) || 'Z')))
{%- endmacro %}

{% macro time_of_query_error() -%}
    {%- do return(
        'The load of a row is computed from the current time, so every run would store all rows again.'
        ~ ' Fix: give loaded_at a load time or a load number that is stored with each row.'
    ) -%}
{%- endmacro %}

{% macro comparable_load(loaded_at, type) -%}
    {#- SQL that can be compared with a load_literal. Except for text, that is the column itself, so that Spark skips files. -#}
    {%- if not resequencer.is_text_load(type) -%}{%- do return(resequencer.operand(loaded_at)) -%}{%- endif -%}
    {%- do return(resequencer.load_number('string(' ~ loaded_at ~ ')', 'string')) -%}
{%- endmacro %}

{% macro load_literal(load, type) -%}
    {%- set day = 'date_from_unix_date(' ~ load // 86400000000 ~ ')' -%}
    {%- do return({
        'timestamp': 'timestamp_micros(' ~ load ~ ')',
        'timestamp_ntz': 'cast(' ~ day ~ ' as timestamp_ntz) + interval ' ~ load % 86400000000 ~ ' microseconds',
        'date': day,
    }.get(type, load)) -%}
{%- endmacro %}

{% macro lookback_in(lookback, type, load=0) -%}
    {#- The lookback in the unit of a load of this type, or none if it is of the other kind. Text with a number takes both. -#}
    {%- if lookback == 'all' -%}{%- do return(0) -%}{%- endif -%}
    {%- set duration = resequencer.microseconds_of_duration(lookback) -%}
    {%- set distance = lookback | int if modules.re.fullmatch('[0-9]+', lookback | string) else none -%}
    {%- if not resequencer.is_text_load(type) -%}
        {%- do return(duration if resequencer.is_time_load(type) else distance) -%}
    {%- elif distance is not none -%}
        {%- do return(none if type == 'time text' and distance else distance * 1000000) -%}
    {%- endif -%}
    {#- A number of 19 digits counts nanoseconds. -#}
    {%- do return(duration and duration * (1000 if load >= 10 ** 18 else 1)) -%}
{%- endmacro %}
