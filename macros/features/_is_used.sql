{% macro _is_used(feature) -%}
    {#- The models of a command share one answer. A unit test has vars of its own. -#}
    {%- set used = used_features() if model.resource_type == 'unit_test' else remembered('features_' ~ execute, used_features) -%}
    {%- if feature not in used -%}
        {%- do exceptions.raise_compiler_error('The feature ' ~ feature ~ ' is missing in macros/features/used_features.sql.') -%}
    {%- endif -%}
    {%- do return(used[feature]) -%}
{%- endmacro %}
