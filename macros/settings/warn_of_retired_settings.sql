{% macro warn_of_retired_settings() -%}
    {#- Warns about a setting that an earlier release had, and that is still accepted. -#}
    {%- if execute and var('resequencer__part_size', none) is not none -%}
        {%- do exceptions.warn(
            'resequencer__part_size has no effect, because long sequences are no longer cut into parts. You can remove the setting.'
        ) -%}
    {%- endif -%}
{%- endmacro %}
