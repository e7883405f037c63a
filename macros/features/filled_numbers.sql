{% macro filled_range() -%}
    {#- SQL for the skipped range of an entry: a number that an operator has given up, or the missing `tail` of a sequence that ends early. -#}
    case
        when tail is not null then tail
        when kind = 'fill' and is_accepted and is_eligible and not extras.was_met then named_struct(
            'range_start', position, 'range_end', position,
            'state', case extras.filled_by when 'skip' then 'skipped' else 'filled' end,
            'detected_us', arrival_moment.us,
            'blocking_us', greatest(arrival_moment.us, case when not holds_whole then previous_ready_moment.us end)
        )
    end
{%- endmacro %}

{% macro passed_filled_ranges() -%}
    {#- SQL for the ranges in `filled` that their sequence has passed. Neighbours with the same state are merged. -#}
    aggregate(
        array_sort(filter(filled, one -> one.range_end <= threshold)),
        cast(array() as array<{{ row_type('skipped_range') }}>),
        (joined, one) -> case
            when try_element_at(joined, -1).range_end + 1 = one.range_start and try_element_at(joined, -1).state = one.state
                then array_append(
                    slice(joined, 1, size(joined) - 1),
                    {{ row_with('try_element_at(joined, -1)', 'skipped_range', range_end='one.range_end') }}
                )
            else array_append(joined, one)
        end
    )
{%- endmacro %}
