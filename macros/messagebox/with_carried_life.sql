{% macro with_carried_life(components, carried) -%}
    {#- Adds `before` to each row of `components`: its state (row life) from the `carried` rows of the previous batch. -#}
    select
        components.*,
        cast(struct(
            coalesce(kept.instances, array()), coalesce(kept.refs, array()), coalesce(kept.spells, array()), array(), array()
        ) as {{ box_type('life') }}) as before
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
