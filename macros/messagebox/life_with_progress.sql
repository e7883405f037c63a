{% macro life_with_progress(state, actions) -%}
    {#-
        SQL for the state of a convoy (row `life`) after the actions ready, begin, dehydrate and break, in order. They touch no
        reference, and apply to any instance that is not suspended.
    -#}
    {%- set types = box_types() -%}
    {%- set applied %}filter({{ actions }}, a -> a.instance = i.instance and i.state not in (4, 32)){% endset -%}
    if(size({{ actions }}) = 0, {{ state }}, {% call updated(state, types.life) %}
        transform({{ state }}.instances, i -> aggregate({{ applied }}, i, (so_far, a) -> {% call updated('so_far', types.instance) %}
            {{ state_of_progress('a.what') }} as state,
            a.us as changed_us,
            case a.what when 'begin' then a.process_id when 'break' then so_far.process_id end as process_id
        {% endcall %})) as instances,
        concat({{ state }}.steps, flatten(transform({{ state }}.instances, i -> transform({{ applied }}, a -> {% call box_struct('step') %}
            i.instance as instance, i.founder as founder, i.subscription as subscription,
            {{ state_of_progress('a.what') }} as state, a.us as at_us, a.said_by as changed_by
        {% endcall %})))) as steps,
        concat({{ state }}.answers, transform({{ actions }}, a -> struct(a.input_intake as intake, a.input_place as place, case
            when not exists({{ state }}.instances, i -> i.instance = a.instance) then 'unknown_instance'
            when exists({{ state }}.instances, i -> i.instance = a.instance and i.state in (4, 32)) then 'not_applicable'
        end as problem))) as answers
    {% endcall %})
{%- endmacro %}
