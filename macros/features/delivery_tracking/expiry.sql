{% macro activity_fold() -%}
    {#-
        With expire_after, folds the reports of a message that is queued or was sent in an earlier run (row heard). Reads the columns
        news, actions, heard, number, on_failure and max_attempts. `active` lists the times of the outcomes that count as activity.
        A failure leaves the message unsettled from `failing_from` to `failing_until`.
    -#}
    {%- set fields = ['attempts', 'is_failing', 'is_over', 'is_again', 'active', 'failing_from', 'failing_until'] -%}
    {%- set skipped %}report.at_us as failing_until{% endset -%}
    {%- set settled -%}
        array_append(state.active, report.at_us) as active,
        case when state.is_failing then report.at_us else state.failing_until end as failing_until
    {%- endset -%}
    {%- set failed -%}
        array_append(state.active, report.at_us) as active,
        coalesce(state.failing_from, report.at_us) as failing_from
    {%- endset -%}
    {%- if has_mode('expire_us') -%}
        case when expire_us is not null and (kind = 'carried' or (kind = 'message' and entry.is_queued)) then aggregate(
            array_sort(concat(
                coalesce(news, array()),
                filter(
                    actions,
                    report -> report.what in ('skip', 'resend') and coalesce(report.moment > entry.arrival_moment, true)
                    and number between report.from_number and report.to_number
                )
            )),
            struct(
                coalesce(heard.attempts, 1L) as attempts,
                coalesce(heard.is_failing, false) as is_failing,
                coalesce(heard.is_over, false) as is_over,
                coalesce(heard.is_again, false) as is_again,
                cast(array() as array<bigint>) as active,
                case when heard.is_failing then -9223372036854775808 end as failing_from,
                cast(null as bigint) as failing_until
            ),
            (state, report) -> {{ activity_fold_step(fields, skipped, settled, failed) }}
        ) end
    {%- else -%}
        cast(null as {{ row_type('heard') }})
    {%- endif -%}
{%- endmacro %}

{% macro activity_fold_step(fields, skipped, settled, failed) -%}
    {#-
        One step of a fold over the reports of one message: `state` (row heard, among `fields`) after the next `report`. Reads the
        columns on_failure and max_attempts. `skipped`, `settled` and `failed` are select lists with the caller's own changes.
        Once the message is settled, only the one outcome after a resend counts.
    -#}
    case
        when report.what = 'skip' and state.is_failing then {% call row_with('state', fields) %}
            true as is_over,
            false as is_failing,
            {{ skipped }}
        {% endcall %}
        when report.what = 'resend' and not state.is_failing then {% call row_with('state', fields) %}
            state.attempts + case when state.is_over then 0 else 1 end as attempts,
            state.is_over as is_again
        {% endcall %}
        when report.what in ('skip', 'resend') or (state.is_over and not state.is_again) then state
        when state.is_again or report.what = 'delivered' or (on_failure not in ('suspend', 'park') and state.attempts >= max_attempts)
            then {% call row_with('state', fields) %}
                true as is_over,
                false as is_again,
                false as is_failing,
                {{ settled }}
            {% endcall %}
        else {% call row_with('state', fields) %}
            state.attempts + 1 as attempts,
            true as is_failing,
            {{ failed }}
        {% endcall %}
    end
{%- endmacro %}
