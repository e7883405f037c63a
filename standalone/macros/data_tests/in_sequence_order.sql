{#-
    Within a sequence, numbers never decrease in the order of position. A row without a position is not released.

    sequence_columns  list of columns that name a sequence
    position_column   the column with the release order
    number_column     the column that must not decrease
-#}
{% test in_sequence_order(model, sequence_columns, position_column, number_column) %}

with windowed as (

    select
        {{ sequence_columns | join(', ') or 'true' }},
        struct({{ sequence_columns | join(', ') or 'true' }}) as sequence_,
        {{ position_column }} as position_,
        {{ number_column }} as number_,
        lag({{ number_column }}) over (
            partition by {{ sequence_columns | join(', ') or 'true' }} order by {{ position_column }} asc
        ) as previous_number
    from {{ model }}
    where {{ position_column }} is not null

),

compared as (

    -- As text, 10 is below 9.
    select
        *,
        number_ < previous_number as falls_as_stored,
        coalesce(
            try_cast(string(number_) as bigint) < try_cast(string(previous_number) as bigint),
            try_cast(string(number_) as double) < try_cast(string(previous_number) as double),
            number_ < previous_number
        ) as falls_as_number
    from windowed

),

validation_errors as (

    -- A whole sequence must ascend in one of the two ways.
    select * from (select *, max(falls_as_stored) over (partition by sequence_) as sequence_falls_as_stored from compared)
    where falls_as_number and sequence_falls_as_stored

)

select * from validation_errors

{% endtest %}
