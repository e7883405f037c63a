{% macro lived(events, carried) -%}
    {#-
        Folds a batch's `events` (component, event) into the `carried` state of each component (int_resequencer__box_carried_forward). There
        is one row per component with events. `followers` are a convoy's trailing messages, except the first of them.
    -#}
    select
        component,
        aggregate(
            slice(events, 1, size(events) - size(followers)),
            cast(named_struct('instances', instances, 'refs', refs, 'spells', spells, 'steps', array(), 'answers', array())
                as {{ box_type('life') }}),
            (state, event) -> {{ life_after() }},
            state -> {{ life_with_followers('state', 'followers') }}
        ) as life
    from (
        select
            happened.component,
            happened.events,
            slice(
                happened.events,
                2 + array_max(transform(happened.events,
                    (one, before_it) -> case when one.what = 'message' and one.mode = 'line' then 0 else before_it + 1 end)),
                size(happened.events)
            ) as followers,
            coalesce(before.instances, array()) as instances,
            coalesce(before.refs, array()) as refs,
            coalesce(before.spells, array()) as spells
        from (
            select
                component,
                array_sort(collect_list(event)) as events
            from {{ events }}
            group by component
        ) as happened
        left join (
            select
                component,
                collect_list(instance) as instances,
                collect_list(reference) as refs,
                flatten(collect_list(spells)) as spells
            from {{ carried }}
            group by component
        ) as before
            on happened.component = before.component
    ) as begun
{%- endmacro %}
