{% macro completes_us() -%}
    {#-
        In the fold of int_resequencer__restarts_folded, when the last number of the epoch will be ready by bake times alone, in microseconds: once
        anything has baked from the lowest on of those that lead up to it without a gap. Null: never, or it is.
    -#}
    case when state.ended_us is null and state.last_position is not null then aggregate(
        reverse(array_sort(state.held)), struct(state.last_position as needed, cast(null as bigint) as lowest),
        (way, one) -> if(one.position >= way.needed, struct(least(way.needed, one.follows_from - 1) as needed, least(way.lowest, one.first) as lowest), way),
        way -> array_min(transform(filter(state.held, waiting -> waiting.first >= way.lowest), waiting -> waiting.deadline_us))
    ) end
{%- endmacro %}
