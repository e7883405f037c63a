{% macro _steps_before(step) -%}
    {#- The plain step before a step, and then the feature steps between the two. -#}
    {%- set name = step or model.get('tested_node_unique_id', model.name).rpartition('__')[2] -%}
    {#- dbt parses a model again only after a change to a macro that it sees called. -#}
    {%- do [chain(), used_features()] if false -%}
    {%- set before = [] -%}
    {%- for link in remembered('chain', chain) -%}
        {%- if link.step == name -%}{%- do return(before) -%}{%- endif -%}
        {%- do before.clear() if 'feature' not in link -%}
        {%- do before.append(link) -%}
    {%- endfor -%}
    {%- do return(exceptions.raise_compiler_error('The step ' ~ name ~ ' is missing in macros/features/chain.sql.')) -%}
{%- endmacro %}
