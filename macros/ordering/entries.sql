{% macro message_struct(arrived_us, detail, is_stored=false) -%}
    {#-
        The contents of a message as one struct, which the sorts copy in one piece. Only failures show the raw record. So it is kept only if
        the message was rejected, or announces a last number and may fail as last_conflict. With subscriptions the contents stay in
        resequencer__arrivals (with_contents), and the ledger stores the body's hash. `is_stored` means that the columns are those of a
        ledger row.
    -#}
    named_struct(
            'ruleset', ruleset, 'message_id', message_id, 'sort_key', sort_key, 'arrived_us', {{ arrived_us }},
            'is_last', is_last, 'sequence_total', sequence_total, 'linked_number', linked_number, 'message_type', message_type,
            {% if has_subscriptions() -%}
            'properties', cast(null as map<string, string>), 'body', cast(null as string), 'raw_record', cast(null as string),
            {% else -%}
            'properties', properties, 'body', body,
            'raw_record', case when rejection_outlet is not null or is_last or sequence_total is not null then raw_record end,
            {% endif -%}
            'body_hash', {{ 'body_hash' if is_stored and has_subscriptions() else body_hash('body') }},
            'rejection_reason', rejection_reason, 'rejection_detail', {{ detail }}
            {%- if ledger_has_passthrough() %},
            'passthrough', {{ 'passthrough' if is_stored or passthrough_columns() else 'cast(null as map<string, string>)' }}
            {%- endif %}
        )
{%- endmacro %}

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

{% macro occupies_number() -%}
    {#- Whether an entry takes a number's place in the sequence: a message does, and so does a number that an operator has given up. -#}
    kind in ('message', 'fill')
{%- endmacro %}

{% macro is_unjudged() -%}
    {#- Whether a ledger row is a held message that has not taken part in its sequence yet. -#}
    coalesce(reason in ('after_clock', 'awaiting_confirmation'), false)
{%- endmacro %}
