{% macro _replace_decoder(is_searching) -%}
    {#- Recreates the decoder's view within a run. The view gets no hash of its definition, so the next run creates it again. -#}
    {%- set decoder = graph.nodes['model.resequencer.stg_resequencer__records'] -%}
    {%- do graph.update({'_resequencer_is_searching': is_searching}) -%}
    {%- set query = adapter.nest_steps(render(decoder.raw_code)) -%}
    {%- do graph.pop('_resequencer_is_searching') -%}
    {%- do run_query('create or replace view ' ~ model_relation(decoder.name) ~ ' as ' ~ query) -%}
{%- endmacro %}
