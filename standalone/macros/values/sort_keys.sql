{% macro sort_number(sql, type=none) -%}
    {#- A time or a whole number as a bigint. The highest bigint is invalid, because a window looks for the keys above each key. -#}
    {%- set whole, time = resequencer.exact_bigint(sql, type), resequencer.microseconds_of_time(sql, type) -%}
    {%- set below_highest = 'nullif(' ~ whole ~ ', 9223372036854775807)' -%}
    {%- set is_time = resequencer.is_time_key(sql, type) -%}
    {%- do return({
        'true': time,
        'false': whole if modules.re.fullmatch('(tiny|small)?int', type or '') else below_highest,
    }.get(is_time, 'if(' ~ is_time ~ ', ' ~ time ~ ', ' ~ below_highest ~ ')')) -%}
{%- endmacro %}

{% macro is_time_key(sql, type=none) -%}
    {#- SQL for whether a sort key is read as a time. It is 'true' or 'false' if the type decides that. Text of digits is a number. -#}
    {%- set number = resequencer.sql_pattern('^\\s*[+-]?[0-9]*+[.]?[0-9]*+([eE][+-]?[0-9]+)?\\s*$') -%}
    {%- do return(resequencer.conversion(type, {
        'timestamp|timestamp_ntz|date': 'true',
        '(tiny|small|big)?int|decimal.*|float|double': 'false',
        '.*': '(' ~ resequencer.text_of(sql, type) ~ ' not rlike ' ~ number ~ ')',
    })) -%}
{%- endmacro %}

{% macro timer_start(arrived_us, number, is_time, is_planned) -%}
    {#- SQL for when a row's timer starts. A time key after its own arrival waits for that time, so a wrong clock makes no row late. -#}
    {%- if is_planned or is_time == 'false' -%}{%- do return(arrived_us) -%}{%- endif -%}
    greatest({{ arrived_us }}, {{ number if is_time == 'true' else 'if(' ~ is_time ~ ', ' ~ number ~ ', null)' }})
{%- endmacro %}
