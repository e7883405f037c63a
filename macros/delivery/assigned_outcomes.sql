{% macro assigned_outcomes() -%}
    {#-
        A query of the messages that earlier runs gave their outcomes to, for a rebuild. One row per distinct outcome.
        `targets` has an item for each such input. Its intake and place are the message's, or null if the input was rejected.
    -#}
    select
        {{ outcome_identity('input') }} as identity,
        collect_list(struct(input_intake, input_place, attempt.intake, attempt.place)) as targets
    from (
        select attempt from {{ ledger_relation(for_rebuild=true) }}
        where
            disposition in ('attempt', 'rejected')
            or (disposition in ('flight', 'course') and batch_group = {{ current_batch().number - 1 }})
    ) as facts
        lateral view inline(coalesce(
            transform(attempt.course.waiting, one -> struct(one.input as input, one.intake as input_intake, one.place as input_place)),
            array(struct(attempt.input, attempt.input_intake, attempt.input_place))
        )) inputs as input, input_intake, input_place
    group by all
{%- endmacro %}
