{% macro with_features(parent, step=none) -%}
    {#-
        The input of a step: `parent`, the plain step before it, as changed by the feature steps that chain.sql lists between the two.
        A unit test reads `parent` itself, whatever the settings are.
    -#}
    {%- if model.resource_type == 'unit_test' -%}{%- do return(parent) -%}{%- endif -%}
    {%- set input = namespace(step=none, defaults={}) -%}
    {%- for link in _steps_before(step)[1:] -%}
        {%- if feature_in_use(link.feature) -%}
            {%- set input.step = 'int_resequencer__' ~ link.step -%}
            {%- do input.defaults.clear() -%}
            {#- A batch may leave out the steps after this one. -#}
            {%- do ref(input.step) if not execute -%}
        {%- else -%}
            {%- do input.defaults.update(link.get('otherwise', {})) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- set relation = ref(input.step) if input.step else parent -%}
    {%- set columns = input.defaults.items() | map('reverse') | map('join', ' as ') | join(', ') -%}
    {%- do return('(select *, ' ~ columns ~ ' from ' ~ relation ~ ') as with_defaults' if columns else relation) -%}
{%- endmacro %}
