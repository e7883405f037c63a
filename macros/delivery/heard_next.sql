{% macro heard_next(fields, skipped, settled, failed) -%}
    {#-
        One step of a fold over the reports of one message: `state` (row heard, among `fields`) after the next `report`. Reads the
        columns on_failure and max_attempts. `skipped`, `settled` and `failed` are select lists with the caller's own changes.
        Once the message is settled, only the one outcome after a resend counts.
    -#}
    case
        when report.what = 'skip' and state.is_failing then {% call updated('state', fields) %}
            true as is_over,
            false as is_failing,
            {{ skipped }}
        {% endcall %}
        when report.what = 'resend' and not state.is_failing then {% call updated('state', fields) %}
            state.attempts + case when state.is_over then 0 else 1 end as attempts,
            state.is_over as is_again
        {% endcall %}
        when report.what in ('skip', 'resend') or (state.is_over and not state.is_again) then state
        when state.is_again or report.what = 'delivered' or (on_failure not in ('suspend', 'park') and state.attempts >= max_attempts)
            then {% call updated('state', fields) %}
                true as is_over,
                false as is_again,
                false as is_failing,
                {{ settled }}
            {% endcall %}
        else {% call updated('state', fields) %}
            state.attempts + 1 as attempts,
            true as is_failing,
            {{ failed }}
        {% endcall %}
    end
{%- endmacro %}
