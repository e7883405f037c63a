{% macro tracked_periods(states, spec, in_order) -%}
    {#- The steps of states_of_versions for the argument `track`. -#}
    {%- set tracked -%}
        struct(is_deleted{% for name in spec.track %}, state.{{ resequencer.quoted_name(name) }}{% endfor %})
    {%- endset -%}

    {%- set period_bounds %}
        -- Neighbours with equal tracked values are one period.
        select
            *,
            not lag(tracked) over in_order <=> tracked as is_first,
            not lead(tracked) over in_order <=> tracked as is_last
        from (select *, {{ resequencer.exact_json(tracked) }} as tracked from ({{ states }}))
        {{ in_order }}
    {%- endset %}

    {%- set numbered_periods %}
        select
            *,
            (last(if(is_first, struct(valid_from), null), true) over in_order).valid_from as starts,
            sum(int(is_first)) over in_order as period,
            row_number() over in_order as position
        from ({{ period_bounds }})
        {{ in_order }}
    {%- endset %}

    -- A period has the start of its first version, and the values of its last. The others are its inner versions.
    select * from (
        select
            *,
            collect_list(if(is_sent and not is_last, struct(extra, payload), null)) over (
                partition by bucket, row_key, period order by position rows between unbounded preceding and unbounded following
            ) as inner_versions
        from ({{ numbered_periods }})
    )
    where is_last
{%- endmacro %}
