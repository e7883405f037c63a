{% macro replays_outcomes() -%}
    {#- Whether this run may meet outcomes that earlier runs have judged by the same subscriptions. -#}
    {%- set run = messagebox_run() -%}
    {%- do return(has_inputs() and (run.is_rebuild or run.is_continued) and settings().route_by != 'newest') -%}
{%- endmacro %}
