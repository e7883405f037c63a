{% macro sort_number(sql, type=none) -%}
    {#- A time or a whole number as a bigint. The highest bigint is invalid, because a window looks for the keys above each key. -#}
    {%- set whole, time = resequencer.exact_bigint(sql, type), resequencer.microseconds_of_time(sql, type) -%}
    {%- do return(resequencer.conversion(type, {
        'timestamp|timestamp_ntz|date': time,
        '(tiny|small)?int': whole,
        'bigint|decimal.*|float|double': 'nullif(' ~ whole ~ ', 9223372036854775807)',
        '.*': 'coalesce(nullif(' ~ whole ~ ', 9223372036854775807), ' ~ time ~ ')',
    })) -%}
{%- endmacro %}
