{% macro kafka_view(landing, options={}) -%}
    {#-
        Creates a temporary view of a landing's topics and returns its name. `options` replace the landing's own options, and those that
        they exclude. A value that is not text becomes JSON.
    -#}
    {%- set all = kafka_options(landing) -%}
    {%- set excluded = (['subscribe', 'subscribepattern', 'assign'] if 'assign' in options or 'subscribePattern' in options else [])
        + (['startingtimestamp'] if 'startingOffsets' in options else []) -%}
    {%- for option in excluded -%}{%- do all.pop(option, none) -%}{%- endfor -%}
    {%- for option, value in dict(options, includeHeaders='true').items() -%}{%- do all.update({option | lower: value}) -%}{%- endfor -%}
    {%- set said = [] -%}
    {%- for option, value in all.items() -%}
        {%- do said.append(quoted_name(option) ~ ' ' ~ sql_text(value if value is string else value | tojson)) -%}
    {%- endfor -%}
    {%- set run = run_unlogged if names_a_secret(all) else run_query -%}
    {%- do run('create or replace temporary view resequencer_landing_kafka using kafka options (' ~ said | join(', ') ~ ')') -%}
    {%- do return('resequencer_landing_kafka') -%}
{%- endmacro %}
