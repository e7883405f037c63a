{% macro feature_enabled(feature) -%}
    {#- Whether a feature's models are in dbt's graph. Subscriptions in a table or in files are read later, and may use any feature. -#}
    {%- set enables_all = var('resequencer__all_features', false) is true or var('resequencer__subscriptions', none) is mapping -%}
    {%- do return(true if enables_all else _is_used(feature)) -%}
{%- endmacro %}
