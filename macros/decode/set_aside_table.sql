{% macro set_aside_table() -%}
    {#-
        The table in which records are noted that were set aside (set_records_aside). No model makes it, so a lake has it only once there
        is such a record, and no rebuild empties it.
    -#}
    {%- set records = graph.nodes['model.resequencer.stg_resequencer__records'] -%}
    {%- do return(
        api.Relation.create(database=records.database, schema=records.schema, identifier='resequencer__set_aside', type='table')
    ) -%}
{%- endmacro %}
