{% macro outlet_reasons() -%}
    {#- The only list of reasons: {outlet: reasons}. The data test known_reason reads it, and docs/ledger/troubleshooting.md explains it. -#}
    {%- do return({
        'bypass': [
            'late', 'duplicate', 'conflicting_duplicate', 'replaced', 'before_start', 'after_last', 'too_far_ahead',
            'preferred_outlink', 'claimed', 'overflow',
        ],
        'failure': [
            'undecodable', 'invalid_parts', 'missing_sequence_id', 'missing_key', 'invalid_key', 'no_arrival_time',
            'last_conflict', 'expired', 'dropped',
        ],
        'pending': [
            'waiting_for_predecessor', 'baking', 'awaiting_confirmation', 'after_clock', 'session_open', 'suspended',
            'parked', 'awaiting_acknowledgement',
        ],
    }) -%}
{%- endmacro %}

{% macro missing_start_error() -%}
    'A message of ' || order_group || ' has the number 0, but its ruleset has no start.'
                    || ' Fix: set start: 0 if your numbers begin at 0, or start: 1 to bypass such messages.'
{%- endmacro %}
