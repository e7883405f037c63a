{% macro replace_duplicates_in_ledger(step) -%}
    {#- A replaced message is settled when its copy arrives. The copy keeps its bake time. -#}
    {%- if step == 'rows' %}
        if(is_message and reason = 'replaced', timestamp_micros(replaced_at.us), so_far) as settled_at,
        case when is_pending and not is_ready and baking_since_us < arrival_moment.us then timestamp_micros(baking_since_us) end
            as baking_since
    {%- endif %}
{%- endmacro %}
