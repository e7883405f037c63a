{% macro hold_in_ledger(step) -%}
    {#- With `hold`, a ready message counts only once its whole sequence is released. -#}
    {%- if step == 'entries' %}
        if(holds_whole, is_released, so_far) as is_final,
        so_far and not holds_whole as is_in_line,
        so_far and (is_released or not holds_whole) as takes_place
    {%- elif step == 'aggregates' %}
        count(case when verdict = 'pending' and is_ready then 1 end) as leaving_count
    {%- elif step == 'close times' %}
        if(holds_whole, null, so_far) as earlier_release_us,
        if(holds_whole and leaving_count > 0, null, so_far) as completed_us
    {%- elif step == 'ranges' %}
        not holds_whole as gaps_block
    {%- elif step == 'releases' %}
        if(kind = 'state' and holds_whole and extras.state.left_threshold is null, null, so_far) as release
    {%- elif step == 'waits' %}
        so_far and coalesce(not standing.holds_whole or release_moment.us <= (select batch.clock_us from batch), false) as is_in_line
    {%- elif step == 'rows' %}
        if(is_pending and holds_whole, null, so_far) as release_position
    {%- endif %}
{%- endmacro %}
