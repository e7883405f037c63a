{% macro initial_state(begins_at) -%}
    {#- The state of an empty sequence that expects `begins_at` first. Other fields are given by name. -#}
    {%- set values = dict({'begins_at': begins_at, 'updated_us': 'arrival_moment.us'}, **kwargs) -%}
    {%- for count in [
        'received_count', 'released_count', 'duplicate_count', 'late_count', 'settled_numbers', 'pending_count', 'last_position',
    ] -%}
        {%- do values.update({count: '0'}) -%}
    {%- endfor -%}
    {{- row_of('sequence_state', **values) -}}
{%- endmacro %}
