{% macro check_variable_names() -%}
    {#-
        Warns if a variable looks like a misspelled setting. In --vars, an unknown name with our prefix stops the run. Only the
        sparksession adapter can list the variables of dbt_project.yml.
    -#}
    {%- set known = known_settings() -%}
    {%- set of_project = adapter.project_variable_names() if execute and adapter.type() == 'sparksession' else [] -%}
    {%- for place, names in {'--vars': invocation_args_dict.get('vars', {}), 'dbt_project.yml: vars': of_project}.items() -%}
        {%- for name in names if name not in known -%}
            {%- set respelled = modules.re.sub('^resequencer[_.-]*', 'resequencer__', name | string | lower) -%}
            {%- if place == '--vars' and (name | string).startswith('resequencer__') -%}
                {%- do _unknown_name_error(place, name, known) -%}
            {%- elif execute and ((name | string | lower).startswith('resequencer__') or respelled in known) -%}
                {%- set nearest = nearest_name(respelled, known) -%}
                {%- do exceptions.warn(
                    place ~ ' has the unknown setting ' ~ name ~ ', which is ignored.' ~ (' Did you mean ' ~ nearest ~ '?' if nearest)
                ) -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}
