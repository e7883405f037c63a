{% macro carried_extras() -%}
    {#- The column `extras` of an entry that comes from a ledger row. -#}
    {{- row_of(
        'extras',
        state='head',
        skipped='gap',
        ready_moment='case when is_ready then ready_at end',
        release_position='release_position',
        baking_since_us='unix_micros(baking_since)',
        last_key_value='last_key_value',
        claim='claim',
        filled_by="case when disposition = 'fill' then detail end",
        was_met="disposition = 'fill' and reason is not null",
        session_end_us='unix_micros(waits_until)',
        is_first_of_id="case when reason = 'awaiting_confirmation' then false end",
        is_candidate="reason = 'awaiting_confirmation'"
    ) -}}
{%- endmacro %}
