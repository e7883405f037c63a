{#- A model of debezium() has rows, and each declared column has readable values. One row of the result is one fault. -#}
{% test events_are_readable(model, events=none, may_be_in_1970=[]) %}

{%- set types = resequencer.types_of_columns(model) if execute and flags.WHICH in ['test', 'build'] else {} %}

with counted as (

    -- One row per fault, and per absent column. The empty name counts the live rows. A view is read only once.
    select _fault.is_absent, _fault.text, count(*) as row_count
    from {{ model }}
    lateral view outer explode(if(is_deleted, array(), transform(
        absent_columns || array(''), name -> (true as is_absent, name as text)
    ) || array(
        {%- for name in types if types[name] == 'timestamp' and name not in may_be_in_1970 %}
        {%- set us = 'unix_micros(' ~ resequencer.quoted_name(name) ~ ')' %}
        -- A time with the wrong unit has a fraction of a second. Real times of those months rarely do.
        (false as is_absent, if(
            {{ us }} between 1 and {{ resequencer.microseconds_of_duration('120d') }} and {{ us }} % 1000000 <> 0,
            {{ resequencer.sql_text('A time of ' ~ name ~ ' falls into early 1970.') }}, null
        ) as text),
        {%- endfor %}
        (false as is_absent, regexp_replace(read_error, '(?s): .*', '.') as text)
    ))) faults as _fault
    group by 1, 2

),

validation_errors as (

    select explode(if(
        size(faults) = 0 {{ 'and has_events' if events }},
        array('The model is empty. Check the argument table.'),
        transform(
            filter(faults, one -> one.text <> '' and (not one.is_absent or one.row_count = live_count)),
            one -> if(one.is_absent, 'The column ' || one.text || ' is in no event.', one.text)
        )
    )) as fault
    from (select collect_list(struct(*)) as faults, max(if(is_absent, row_count, 0)) as live_count from counted) as of_model
    {{ 'cross join (select count(*) > 0 as has_events from (select 1 from ' ~ events ~ ' limit 1))' if events }}

)

select * from validation_errors

{% endtest %}
