{% macro committed_ingest() -%}
    {#-
        After the commit of resequencer__arrivals: the number of the newest ingest, none while there is none. From here on the invocation
        knows its fields (new_ingest), and need not ask the table for them (known_fields).
    -#}
    {%- set ingest = graph.get('_resequencer_ingest', {}) if execute else {} -%}
    {%- do ingest.update({'committed_by': invocation_id}) -%}
    {%- do return(ingest.get('number')) -%}
{%- endmacro %}
