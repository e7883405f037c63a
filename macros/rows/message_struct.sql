{% macro message_struct(arrived_us, detail, is_stored=false) -%}
    {#-
        The contents of a message as one struct, which the sorts copy in one piece. Only failures show the raw record. So it is kept only
        if the message was rejected, or announces a last number and may fail as last_conflict.
        With subscriptions the contents stay in resequencer__arrivals (with_contents), and the ledger stores the body's hash.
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
            {%- if carries_passthrough() %},
            'passthrough', {{ 'passthrough' if is_stored or passthrough_columns() else 'cast(null as map<string, string>)' }}
            {%- endif %}
        )
{%- endmacro %}
