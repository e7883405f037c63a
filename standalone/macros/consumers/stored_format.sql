{#- Users' tables have these columns and this hash, so they must not change. tests/standalone/test_consumers.py pins them. -#}

{% macro consumer_names(prefix) -%}
    {#-
        The verdict_names, and the columns that consumers add:
          run_id            tells a settled_run from one with the same number before a rebuild or a restore
          state_run         the number of the run of accumulate that wrote the row
          state_definition  the hash_of_accumulation
    -#}
    {%- do return(dict(
        resequencer.verdict_names(prefix, is_sorted=true),
        run_id=prefix ~ 'settled_run_id', state_run='_state_run', state_definition='_state_definition'
    )) -%}
{%- endmacro %}

{% macro hash_of_accumulation(sequence, initial, step) -%}
    {#- White space, comments and the order of the entries do not count. -#}
    {%- set entries = [] -%}
    {%- for name in initial | sort -%}
        {%- do entries.append([name, resequencer.sql_tokens(initial[name]), resequencer.sql_tokens(step[name])]) -%}
    {%- endfor -%}
    {%- do return(resequencer.definition_hash(sequence, entries)) -%}
{%- endmacro %}
