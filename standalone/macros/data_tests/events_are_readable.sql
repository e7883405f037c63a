{#- A model of debezium() has rows, and each declared column has readable values. One row of the result is one fault. -#}
{% test events_are_readable(model, events=none, may_be_in_1970=[]) %}

{%- set types = resequencer.types_of_columns(model) if execute and flags.WHICH in ['test', 'build'] else {} %}

with live as (

    select * from {{ model }} where not is_deleted

),

validation_errors as (

    select 'The model is empty. Check the argument table.' as fault
    where not exists (select 1 from {{ model }}) {{ 'and exists (select 1 from ' ~ events ~ ')' if events }}

    union all
    select read_error from live where read_error is not null

    union all
    select 'The column ' || name || ' is in no event.'
    from (select explode(absent_columns) as name from live)
    group by name
    having count(*) = (select count(*) from live)

    {%- for name in types if types[name] == 'timestamp' and name not in may_be_in_1970 %}
    {%- set us = 'unix_micros(' ~ resequencer.backquoted(name) ~ ')' %}

    -- A time with the wrong unit has a fraction of a second. Real times of those months rarely do.
    union all
    select {{ resequencer.text_literal('A time of ' ~ name ~ ' falls into early 1970.') }} from live
    where {{ us }} between 1 and {{ resequencer.microseconds_of_duration('120d') }} and {{ us }} % 1000000 <> 0
    {%- endfor %}

)

select * from validation_errors

{% endtest %}
