{% macro life_with_followers(state, leader, followers) -%}
    {#-
        SQL for the state of a convoy (row `life`) after messages that follow the message `leader` into its instance. To save memory,
        each of the `followers` has only the fields in which it differs from that event.
    -#}
    {%- set types = box_types() -%}
    {%- set target -%}
        transform(
            filter({{ state }}.instances, i -> i.instance = element_at({{ state }}.refs, -1).instance),
            i -> named_struct('instance', i.instance, 'held_in', i.state, 'founder', i.founder)
        )
    {%- endset -%}
    {%- set event -%}
        {% call updated(leader, types.event) %}
            f.intake as intake, f.place as place, f.message_id as message_id, f.arrived_us as arrived_us, f.version as version,
            f.matched_group as matched_group, f.is_acknowledged as is_acknowledged, f.routed_with as routed_with,
            {{ box_with('place', leader ~ '.at', {'us': 'f.us'}) }} as at
        {% endcall %}
    {%- endset -%}
    if(size({{ followers }}) = 0, {{ state }}, transform({{ target }}, k -> {% call updated(state, types.life) %}
        transform({{ state }}.instances, i -> {% call updated('i', types.instance) %}
            i.reference_count + if(i.instance = k.instance, size({{ followers }}), 0) as reference_count
        {% endcall %}) as instances,
        concat(
            {{ state }}.refs, transform({{ followers }}, f -> {{ with_value('follower', event, new_reference('follower', 'k', 'false')) }})
        ) as refs
    {% endcall %})[0])
{%- endmacro %}
