{#- A post-hook learns about its run from the first lines of the model's query. -#}

{% macro note_for_hooks(run, what, has_upkeep, is_small=false, has_edits=false) -%}
    {%- if has_edits %}
    -- The input may have been edited.
    {%- endif %}
    {%- if has_upkeep %}
    -- Upkeep is due after this run.
    {%- endif %}
    {%- if is_small %}
    -- The run has few rows.
    {%- endif %}
    -- This is run {{ run }} of {{ what }}.
{%- endmacro %}

{% macro own_run() -%}
    {#- For a post-hook: its model's `node`, and the values of note_for_hooks. -#}
    {%- set code = (model or {}).get('compiled_code') or '' -%}
    {%- set runs = modules.re.findall('-- This is run ([0-9]+) of (?:final verdicts|accumulate)', code) -%}
    {%- do return({
        'node': model,
        'run': (runs or [0])[-1] | int,
        'is_small': '-- The run has few rows.' in code,
        'has_edits': '-- The input may have been edited.' in code,
        'has_upkeep': '-- Upkeep is due after this run.' in code,
    }) -%}
{%- endmacro %}
