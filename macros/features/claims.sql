{% macro claims_in_ledger(step) -%}
    {#- A claim passes the position that it claims. It is stored until its time_to_live has passed. -#}
    {%- if step == 'entries' %}
        if(kind = 'claim' and position is not null, struct(position, -arrival_moment.us as negated_release_us, key_value), so_far)
            as release,
        if(kind = 'claim', position, so_far) as passed_position,
        if(kind = 'claim', position, so_far) as released_position,
        if(kind = 'claim', arrival_moment.us, so_far) as changed_at_us
    {%- elif step == 'aggregates' %}
        min(case when kind = 'claim' and position >= last.position then arrival_moment.us end) as last_claimed_us
    {%- elif step == 'close times' %}
        least(so_far, last_claimed_us + coalesce(pmod(-last_claimed_us, heartbeat_us), 0)) as final_us
    {%- elif step == 'verdicts with state' %}
        sequences.ttl_us
    {%- elif step == 'releases' %}
        if(kind = 'claim', arrival_moment, so_far) as at,
        if(kind = 'claim' and position is not null, struct(position, -arrival_moment.us as negated_release_us), so_far) as release
    {%- elif step == 'row kinds' %}
        concat(so_far, if(
            kind = 'claim' and extras.claim.id <> '' and arrival_moment.us + ttl_us > (select batch.clock_us from batch),
            array('claim'), array()
        )) as further_rows
    {%- elif step == 'row flags' %}
        so_far or row_kind = 'claim' as has_arrival
    {%- elif step == 'rows' %}
        case when row_kind = 'claim' or (is_pending and not is_orderable) then extras.claim end as claim
    {%- endif %}
{%- endmacro %}
