{% macro has_action(action) -%}
    {#- Whether this batch may have an action (resend, drop, fills: a skip or gap_fill). A reset of an earlier batch counts, too. -#}
    {%- set is_possible = settings().actions is not none and has_mode('delivers') -%}
    {%- if is_possible -%}{%- do current_batch() -%}{%- endif -%}
    {%- do return(is_possible and context.get('_resequencer_actions', {}).get(action, true)) -%}
{%- endmacro %}
