{% macro _subscription_patterns(subscriptions=none) -%}
    {#- The regular expressions that subscriptions (by default those of the settings) try on messages, each once: [[property, pattern]]. -#}
    {%- set found = {} -%}
    {%- for subscription in (subscriptions if subscriptions is not none else subscription_definitions() or []) -%}
        {%- for predicate in (subscription.groups or []) | sum(start=[]) if predicate.operator == 'pattern' -%}
            {%- do found.update({(predicate.property, ('(?iu)' if predicate.ignore_case else '') ~ predicate.operands[0].value): true}) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(found | map('list') | sort) -%}
{%- endmacro %}
