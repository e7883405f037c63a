{% macro _computing_hash() -%}
    {#-
        A hash of the settings that say what is computed over a record: under others, one that was set aside may be read
        (try_set_aside_again).
    -#}
    {%- set computed = [] -%}
    {%- for name in ['columns', 'forwarding', 'rulesets', 'ruleset_defaults']
        + (['pipelines', 'publisher', 'route_by'] if has_subscriptions() else []) -%}
        {%- do computed.append(var('resequencer__' ~ name, none)) -%}
    {%- endfor -%}
    {%- if has_subscriptions() -%}{%- do computed.extend([_subscription_patterns(), settings().rulesets]) -%}{%- endif -%}
    {%- do return(local_md5(computed | string)) -%}
{%- endmacro %}
