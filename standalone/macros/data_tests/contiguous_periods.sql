{#- The periods of a sequence neither overlap nor leave holes, and only the last one is open. -#}
{% test contiguous_periods(
    model, sequence_columns=['sequence_id'], from_column='valid_from', to_column='valid_to', order_by=none, may_restart=false
) %}

{%- set is_stored = execute and flags.WHICH in ['test', 'build'] and not resequencer.is_cte(model) %}
{%- set names = resequencer.types_of_columns(model) if order_by and is_stored else {} %}
{%- set is_of_ruleset = '_version' in names and 'has_gaps' in names %}
{%- set epoch = '_version.epoch' if is_of_ruleset else 'true' %}

with windowed as (

    select
        {{ sequence_columns | join(', ') }},
        {{ from_column }} as from_,
        {{ to_column }} as to_,
        lead({{ from_column }}) over in_order as next_from,
        struct({{ sequence_columns | join(', ') }}) as sequence_,
        -- A ruleset's keys restart with each epoch, and the text of a key with two parts has no order.
        lead({{ epoch }}) over in_order <=> {{ epoch }}
            {{ "and typeof(" ~ from_column ~ ") <> 'string'" if is_of_ruleset }} as has_direction
    from {{ model }}
    window in_order as (
        partition by {{ sequence_columns | join(', ') }} order by {{ order_by or from_column }} asc, {{ to_column }} asc nulls last
    )

),

validation_errors as (

    -- Periods overlap if they change direction. The history of a relation must ascend.
    select * from (select *, max(has_direction and from_ < to_) over (partition by sequence_) as ascends from windowed)
    where
        from_ is null or to_ is distinct from next_from
        {%- if not may_restart %}
        or has_direction and to_ < from_ {{ 'and ascends' if 'is_tied' not in names }}
        {%- endif %}

)

select * from validation_errors

{% endtest %}
