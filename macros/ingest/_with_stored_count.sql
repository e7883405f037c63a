{% macro _with_stored_count(landing, manifest, file, state) -%}
    {#- A file's state, with the number of records that are really stored. Spark also reads lines that were appended after the survey. -#}
    {%- if not state or not state.is_read_by_sql or landing.records is not none or file.size | int <= state.size -%}
        {%- do return(state) -%}
    {%- endif -%}
    {%- set stored = run_query(
        'select count(*) from ' ~ manifest ~ " where kind = 'record' and intake = " ~ file.known.intake
    ).rows[0][0] | int -%}
    {%- do return(dict(state, count=[state['count'], stored] | max)) -%}
{%- endmacro %}
