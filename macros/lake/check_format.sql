{% macro check_format() -%}
    {#- Stops the run if a newer release has written the lake. Returns the names of the tables that have no format number yet. -#}
    {%- set unnumbered = [] -%}
    {%- for name in ['resequencer__arrivals', 'resequencer__ledger'] -%}
        {%- set relation = model_relation(name) -%}
        {%- set number = table_properties(relation).get('resequencer.format') if relation is not none else stored_format() -%}
        {%- if number is none -%}
            {%- do unnumbered.append(name) -%}
        {%- elif number | string != stored_format() | string -%}
            {%- do setting_error(
                relation | string,
                'is stored in format ' ~ number ~ ', and this release of resequencer reads formats up to ' ~ stored_format(),
                'upgrade resequencer to the release that wrote this lake, or a later one. Nothing has been written'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(unnumbered) -%}
{%- endmacro %}
