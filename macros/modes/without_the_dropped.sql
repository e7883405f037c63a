{% macro without_the_dropped(fields) -%}
    {#-
        In the fold of int_resequencer__restarts_folded, the state once the subject, a drop, has taken what waits. Where that was the highest, later
        numbers are compared with the next below it that waits, or has had its turn. Of a counter that only wraps the newest stays.
    -#}
    {%- set waits = 'coalesce(waiting.position > state.threshold, true)' -%}
    {%- set is_dropped = 'waiting.position between state.subject.position and state.subject.to_position and waiting.body_hash is not null and ' ~ waits -%}
    {%- set kept = 'filter(state.held, waiting -> not (' ~ is_dropped ~ '))' -%}
    {{- row_with('state', fields,
        held=kept,
        came='filter(state.came, number -> not exists(state.held, waiting -> waiting.position = number and ' ~ is_dropped ~ '))',
        reference='case
            when (rules.backward is not null or rules.wrap_at is null) and exists(state.held, waiting -> waiting.position = state.reference and ' ~ is_dropped ~ ')
                then greatest(state.threshold, array_max(filter(' ~ kept ~ '.position, position -> position <= state.reference)))
            else state.reference
        end'
    ) -}}
{%- endmacro %}
