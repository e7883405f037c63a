{% macro set_aside_table() -%}
    {#-
        Where records are noted that were set aside (set_records_aside): {relation, settings}. No model makes the table, so a lake has it only
        once there is such a record, and no rebuild empties it. `settings`: a hash of all that is computed over a record (try_set_aside_again).
    -#}
    {%- set records = graph.nodes['model.resequencer.stg_resequencer__records'] -%}
    {%- set computed = [] -%}
    {%- for name in ['columns', 'forwarding', 'rulesets', 'ruleset_defaults'] -%}
        {%- do computed.append(var('resequencer__' ~ name, none)) -%}
    {%- endfor -%}
    {%- do return({
        'relation': api.Relation.create(database=records.database, schema=records.schema, identifier='resequencer__set_aside', type='table'),
        'settings': local_md5(computed | string),
    }) -%}
{%- endmacro %}
