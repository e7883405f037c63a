{% macro has_instance_events() -%}
    {#- Whether anything but their routing can happen to instances in this run. While dbt parses, it must see every ref(). -#}
    {%- do return(not execute or model.resource_type == 'unit_test' or messagebox_run().has_instance_events) -%}
{%- endmacro %}

{% macro instance_step(name) -%}
    {#- A model of the instance fold. In a run without instance events it is a query with no rows, so the fold is not planned. -#}
    {%- if has_instance_events() -%}{%- do return(ref(name)) -%}{%- endif -%}
    {%- set columns = '0L as intake, 0L as place, cast(null as string) as problem' if name.endswith('inputs_resolved')
        else "'' as component, cast(null as " ~ row_type('box_life') ~ ') as life' -%}
    {%- do return('(select ' ~ columns ~ ' where false) as no_rows') -%}
{%- endmacro %}

{% macro with_previous_instance_state(components, carried) -%}
    {#- Adds `before` to each row of `components`: its state (row life) from the `carried` rows of the previous batch. -#}
    select
        components.*,
        cast(struct(
            coalesce(kept.instances, array()), coalesce(kept.refs, array()), coalesce(kept.spells, array()), array(), array()
        ) as {{ row_type('box_life') }}) as before
    from {{ components }} as components
    left join (
        select
            component,
            collect_list(instance) as instances,
            collect_list(reference) as refs,
            flatten(collect_list(spells)) as spells
        from {{ carried }}
        group by component
    ) as kept
        on components.component = kept.component
{%- endmacro %}

{% macro instance_state_rows(life) -%}
    {#-
        SQL for `life` as an array of rows of the same type, each with at most 1,000 references and answers. Spark keeps several
        copies of a row in memory, and one row for a long convoy does not fit. The first row has the other fields. It is built outside
        `transform`, which would copy them.
    -#}
    {%- set per_row = 1000 -%}
    concat(
        array({% call row_with(life, 'box_life') %}
            slice({{ life }}.refs, 1, {{ per_row }}) as refs, slice({{ life }}.answers, 1, {{ per_row }}) as answers
        {% endcall %}),
        transform(
            array_remove(sequence(1, greatest(size({{ life }}.refs), size({{ life }}.answers), 1), {{ per_row }}), 1),
            nth -> {% call row_of('box_life') %}
                slice({{ life }}.refs, nth, {{ per_row }}) as refs, slice({{ life }}.answers, nth, {{ per_row }}) as answers
            {% endcall %}
        )
    )
{%- endmacro %}

{% macro state_after_deliveries(state, deliveries) -%}
    {#-
        SQL for the state of a convoy (row `life`) after `delivered` outcomes, at most one for each message. One sort puts each
        outcome directly after its reference.
    -#}
    {%- set sorted -%}
        sort_array(concat(
            transform({{ state }}.refs, (r, nth) -> struct(
                struct(r.intake, r.place, r.subscription) as key, int(r.queue = 'Q') as side, r.instance as instance, nth as nth
            )),
            transform({{ deliveries }}, (d, nth) -> struct(
                struct(d.intake, d.place, d.subscription) as key, 2 as side, d.instance as instance, nth as nth
            ))
        ))
    {%- endset -%}
    {%- set settles = '{0}.side = 1 and {1}.side = 2 and {0}.key = {1}.key and coalesce({0}.instance = {1}.instance, true)' -%}
    {%- set reference, delivery = state ~ '.refs[one.nth]', deliveries ~ '[one.nth]' -%}
    if(size({{ deliveries }}) = 0, {{ state }}, transform(array({{ sorted }}), sorted -> {% call row_with(state, 'box_life') %}
        array_compact(transform(sorted, (one, n) -> case
            when {{ settles.format('one', 'get(sorted, n + 1)') }} then {% call row_with(reference, 'box_reference') %}
                'done' as queue, {{ deliveries }}[sorted[n + 1].nth].us as settled_us
            {% endcall %}
            when one.side < 2 then {{ reference }}
        end)) as refs,
        concat({{ state }}.answers, array_compact(transform(sorted, (one, n) -> case when one.side = 2 then struct(
            {{ delivery }}.input_intake as intake,
            {{ delivery }}.input_place as place,
            if({{ settles.format('get(sorted, n - 1)', 'one') }}, null, 'no_attempt') as problem
        ) end))) as answers
    {% endcall %})[0])
{%- endmacro %}

{% macro state_after_followers(state, leader, followers) -%}
    {#-
        SQL for the state of a convoy (row `life`) after messages that follow the message `leader` into its instance. The leader's reference
        must be the last of `state`. To save memory, each of the `followers` has only the fields in which it differs from that event.
    -#}
    {%- set target -%}
        transform(
            filter({{ state }}.instances, i -> i.instance = element_at({{ state }}.refs, -1).instance),
            i -> named_struct('instance', i.instance, 'held_in', i.state, 'founder', i.founder)
        )
    {%- endset -%}
    {%- set event -%}
        {% call row_with(leader, 'box_event') %}
            f.intake as intake, f.place as place, f.message_id as message_id, f.arrived_us as arrived_us, f.version as version,
            f.matched_group as matched_group, f.is_acknowledged as is_acknowledged, f.routed_with as routed_with,
            {{ row_with(leader ~ '.at', 'box_place', {'us': 'f.us'}) }} as at
        {% endcall %}
    {%- endset -%}
    if(size({{ followers }}) = 0, {{ state }}, transform({{ target }}, k -> {% call row_with(state, 'box_life') %}
        transform({{ state }}.instances, i -> {% call row_with('i', 'box_instance') %}
            i.reference_count + if(i.instance = k.instance, size({{ followers }}), 0) as reference_count
        {% endcall %}) as instances,
        concat(
            {{ state }}.refs, transform({{ followers }}, f -> {{ with_value('follower', event, new_reference('follower', 'k', 'false')) }})
        ) as refs
    {% endcall %})[0])
{%- endmacro %}

{% macro state_after_progress(state, actions) -%}
    {#-
        SQL for the state of a convoy (row `life`) after the actions ready, begin, dehydrate and break, in order. They touch no
        reference, and apply to any instance that is not suspended.
    -#}
    {%- set applied %}filter({{ actions }}, a -> a.instance = i.instance and i.state not in (4, 32)){% endset -%}
    if(size({{ actions }}) = 0, {{ state }}, {% call row_with(state, 'box_life') %}
        transform({{ state }}.instances, i -> aggregate({{ applied }}, i, (so_far, a) -> {% call row_with('so_far', 'box_instance') %}
            {{ state_of_progress('a.what') }} as state,
            a.us as changed_us,
            case a.what when 'begin' then a.process_id when 'break' then so_far.process_id end as process_id
        {% endcall %})) as instances,
        concat({{ state }}.steps, flatten(transform({{ state }}.instances, i -> transform({{ applied }}, a -> {% call row_of('box_step') %}
            i.instance as instance, i.founder as founder, i.subscription as subscription,
            {{ state_of_progress('a.what') }} as state, a.us as at_us, a.said_by as changed_by
        {% endcall %})))) as steps,
        concat({{ state }}.answers, transform({{ actions }}, a -> struct(a.input_intake as intake, a.input_place as place, case
            when not exists({{ state }}.instances, i -> i.instance = a.instance) then 'unknown_instance'
            when exists({{ state }}.instances, i -> i.instance = a.instance and i.state in (4, 32)) then 'not_applicable'
        end as problem))) as answers
    {% endcall %})
{%- endmacro %}
