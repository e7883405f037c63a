{% macro deliveries_in_ledger(step) -%}
    {#- Deliveries can hold a ready message back. A sequence completes when its last delivery is settled. -#}
    {%- if step == 'entries' %}
        so_far or unused_places > 0 as takes_place
    {%- elif step == 'settings' %}
        delivery_states.delivery_state, delivery_states.changed_us
    {%- elif step == 'settings joins' %}
        left join (select * from {{ ref_or_empty('int_resequencer__delivery_states') }}) as delivery_states
            on
                counted.sequence_hash = delivery_states.sequence_hash
                and counted.sequence_id = delivery_states.sequence_id
                and counted.epoch = delivery_states.epoch
    {%- elif step == 'close times' %}
        if(delivers, delivery_state.completed_at.us, so_far) as completed_us,
        coalesce(delivery_state.ended.moment.us, so_far) as ended_early_us
    {%- elif step == 'changes' %}
        so_far or delivery_state is distinct from before.gate or (closed_us is null and changed_us > before.updated_us) as has_changed
    {%- elif step == 'state' %}
        greatest(so_far, case when closed_us is null then changed_us end) as updated_us,
        delivery_state as gate
    {%- elif step == 'reasons' %}
        if(delivery_block_reason is null, so_far, reason) as reason
    {%- elif step == 'rows' %}
        if(is_message and not coalesce(is_blocked, false), delivery_blocked_by, so_far) as blocked_by,
        if(is_message and not coalesce(is_blocked, false) and delivery_block_reason is not null, waiting_count, so_far) as blocked_count,
        if(delivery_block_reason is null, so_far, null) as due_at
    {%- endif %}
{%- endmacro %}

{% macro early_ends_in_ledger(step) -%}
    {#- A sequence that expires, restarts or is terminated gives up its held messages and their release positions. -#}
    {%- if step == 'numbers' %}
        is_given_up as ends_gap
    {%- elif step == 'gaps' %}
        if(kind = 'message' and is_given_up, 1, so_far) as settles
    {%- elif step == 'aggregates' %}
        coalesce(sum(unused_places), 0) as given_up_now,
        max(case when is_given_up then position end) as given_up_to,
        max(ended_us) as ended_us
    {%- elif step == 'epochs' %}
        coalesce(max(before.given_up_places) over epochs_up_to_this, 0) + sum(given_up_now) over epochs_up_to_this as given_up_places
    {%- elif step == 'close times' %}
        coalesce(ended_us, so_far) as ended_early_us
    {%- elif step == 'state' %}
        nullif(given_up_places, 0) as given_up_places,
        case when closed_us is not null then coalesce(before.given_up_to, {{ number_at('given_up_to') }}) end as given_up_to
    {%- elif step == 'ranges' %}
        greatest(so_far, given_up_to) as passed_up_to
    {%- elif step == 'details' %}
        if(is_orderable and verdict = 'failure' and reason = 'expired', concat(
            'the sequence ', case ended_by when 'expiration' then 'expired' when 'restart' then 'restarted' else 'was terminated' end,
            ' at ', {{ utc_text('timestamp_micros(ended_us)') }}
        ), so_far) as detail
    {%- elif step == 'rows' %}
        if(reason = 'expired' and rejection_outlet is null, null, so_far) as raw_record,
        so_far - if(is_message and is_released, given_up_before, 0) as release_position
    {%- endif %}
{%- endmacro %}
