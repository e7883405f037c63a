{% macro cached(name, make, arguments=[]) -%}
    {#-
        Caches the result of `make` for all models of an invocation. The cache is in dbt's `graph`, which models share, and which is kept
        with the parsed project, so the next invocation would find it too. The key includes the arguments, because each unit test has its
        own variables.
    -#}
    {%- set known = graph.get('_resequencer_' ~ name, {}) -%}
    {%- if known.get('invocation') != invocation_id -%}
        {%- set known = {'invocation': invocation_id, 'answers': {}} -%}
        {%- do graph.update({'_resequencer_' ~ name: known}) -%}
    {%- endif -%}
    {#- YAML dates cannot be written as JSON. -#}
    {%- set key = local_md5(arguments | string) -%}
    {%- if key not in known.answers -%}
        {%- do known.answers.update({key: make(*arguments)}) -%}
    {%- endif -%}
    {%- do return(known.answers[key]) -%}
{%- endmacro %}

{% macro asked_once(name, ask) -%}
    {#- Calls the macro `ask` once per invocation, and shares its result between models through dbt's `graph`. -#}
    {%- set known = graph.get('_resequencer_' ~ name, {}) -%}
    {%- if known.get('invocation') != invocation_id or not execute -%}
        {%- set known = {'invocation': invocation_id, 'answer': ask()} -%}
        {%- if execute -%}{%- do graph.update({'_resequencer_' ~ name: known}) -%}{%- endif -%}
    {%- endif -%}
    {%- do return(known.answer) -%}
{%- endmacro %}

{% macro cached_rows(query) -%}
    {#- Runs a query once per invocation and caches its rows. Use it for data that no model changes, such as types. -#}
    {%- do return(cached('rows', run_query, [query]).rows) -%}
{%- endmacro %}
