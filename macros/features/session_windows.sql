{% macro session_windows_in_ledger(step) -%}
    {#- A session has no threshold. A message that has left an open session writes the row `left`. -#}
    {%- if step == 'entries' %}
        algorithm <> 'sessions' as moves_threshold,
        if(kind = 'left', arrival_moment.us, so_far) as changed_at_us
    {%- elif step == 'state' %}
        if(algorithm = 'sessions', least(before.first_number, first_ready), so_far) as first_number
    {%- elif step == 'releases' %}
        if(algorithm = 'sessions' and kind <> 'state', null, so_far) as release
    {%- elif step == 'row kinds' %}
        concat(so_far, if(
            session_end_us > (select batch.clock_us from batch) and (kind = 'left' or overflow = 'release'), array('left'), array()
        )) as further_rows
    {%- elif step == 'row flags' %}
        so_far or row_kind = 'left' as has_arrival
    {%- elif step == 'rows' %}
        if(row_kind = 'left', message.message_id, so_far) as message_id,
        if(row_kind = 'left', timestamp_micros(session_end_us), so_far) as waits_until
    {%- endif %}
{%- endmacro %}
