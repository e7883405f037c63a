{% macro unique_ids_in_ledger(step) -%}
    {#- The first message with an id writes the row `seen`. -#}
    {%- if step == 'row kinds' %}
        concat(so_far, if(extras.is_first_of_id, array('seen'), array())) as further_rows
    {%- elif step == 'rows' %}
        if(row_kind = 'seen', message.message_id, so_far) as message_id,
        if(row_kind = 'seen', timestamp_micros({{ original_arrival() }}.us), so_far) as effective_arrived_at
    {%- endif %}
{%- endmacro %}
