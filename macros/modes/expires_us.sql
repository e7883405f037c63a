{% macro expires_us(since_us) -%}
    {#-
        In the folds that find epochs: when inactivity ends the epoch (expire_after). Null while a failure is unsettled, or if a gap
        suspends the sequence by then. int_resequencer__idle_periods applies the same rule, but it runs after epochs are assigned.
    -#}
    case
        when size(state.failing) = 0 and not exists(state.held, waiting -> coalesce(
            coalesce(waiting.position > state.threshold, true) and waiting.came_us + rules.alarm_us <= {{ since_us }} + rules.expire_us,
            false
        )) then {{ since_us }} + rules.expire_us
    end
{%- endmacro %}
