{% macro _order_groups_of_vars() -%}
    {#- While dbt parses, settings() has one default ruleset, which keeps the parse short. The features need the real ones. -#}
    {%- if not has_subscriptions() -%}
        {%- do return(order_groups(_rulesets_setting(_ruleset_entries()))) -%}
    {%- endif -%}
    {%- set subscriptions = _subscriptions_setting(var('resequencer__subscriptions')) -%}
    {%- set entries = _ruleset_entries([] if subscriptions is mapping else subscriptions) -%}
    {%- do return(order_groups(_rulesets_setting(entries, 'resequencer__subscriptions'))) -%}
{%- endmacro %}
