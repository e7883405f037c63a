{{ config(materialized='ephemeral', enabled=feature_enabled('expiring_epochs')) }}

{#-
    Folds each message's reports to find those that count as activity (expire_after). int_resequencer__idle_periods applies the
    same rule (macro activity_fold_step), but it runs after epochs are assigned.
-#}
{%- set fields = ['attempts', 'is_failing', 'is_over', 'is_again', 'events'] %}
{%- set settled %}array_append(state.events, struct(report.moment as moment, 'settled' as action)) as events{% endset %}
{%- set failing %}array_append(state.events, struct(report.moment as moment, 'failing' as action)) as events{% endset %}
with followed as (

    -- Keeps the sequences that can expire, and adds their failure settings.
    select
        reports.*,
        order_groups.on_failure,
        order_groups.max_attempts
    from {{ ref('int_resequencer__outcomes_per_message') }} as reports
    inner join {{ ref('int_resequencer__order_groups') }} as order_groups
        on reports.order_group = order_groups.order_group and order_groups.expire_us is not null

),

heard as (

    -- events: each report that counts. `failing` leaves its message unsettled, and `settled` settles it.
    select
        sequence_hash,
        subject,
        aggregate(
            reports,
            struct(
                coalesce(heard.attempts, 1L) as attempts, coalesce(heard.is_failing, false) as is_failing,
                coalesce(heard.is_over, false) as is_over, coalesce(heard.is_again, false) as is_again,
                cast(array() as array<struct<moment: {{ row_type('moment') }}, action: string>>) as events
            ),
            (state, report) -> {{ activity_fold_step(fields, skipped=settled, settled=settled, failed=failing) }}
        ).events as events
    from followed

),

final as (

    select
        sequence_hash,
        one.event.moment,
        one.event.action,
        subject
    from heard
        lateral view explode(events) one as event

)

select * from final
