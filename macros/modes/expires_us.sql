{% macro expires_us(since_us) -%}
    {#-
        In the folds that find epochs, when a silence ends the epoch (expire_after). Null while a failure is not settled, and where a gap
        suspends the sequence by then: as int_resequencer__idle_periods has it, which comes too late to say what begins when.
    -#}
    case
        when size(state.failing) = 0 and not exists(state.held, waiting -> coalesce(
            coalesce(waiting.position > state.threshold, true) and waiting.came_us + rules.alarm_us <= {{ since_us }} + rules.expire_us, false
        )) then {{ since_us }} + rules.expire_us
    end
{%- endmacro %}
