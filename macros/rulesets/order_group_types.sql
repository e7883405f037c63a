{% macro order_group_types(groups) -%}
    {#- The fields of order_group_rows with their SQL types. -#}
    {%- set types = dict.fromkeys(['order_group', 'algorithm', 'on_overflow', 'on_failure', 'linked_by'], 'string') -%}
    {%- do types.update(dict.fromkeys([
        'is_ranked', 'alarms', 'is_sequence', 'is_unique', 'is_session', 'is_tumbling', 'is_descending', 'holds_whole',
        'releases_repeats', 'replaces', 'reopens', 'follows', 'counts_arrivals', 'delivers', 'is_reported', 'is_acknowledged',
        'differs_in_order',
    ], 'boolean')) -%}
    {%- do types.update(dict.fromkeys([
        'wrap_to', 'start_number', 'step', 'bake_us', 'alarm_us', 'session_us', 'heartbeat_us', 'max_stand_ins', 'session_size',
        'wrap_at', 'partial_us', 'start_after_us', 'ttl_us', 'expire_us', 'max_attempts', 'retry_us', 'max_gap',
    ], 'bigint')) -%}
    {%- if groups.values() | selectattr('follows') | list or groups.values() | rejectattr('unique_us', 'none') | list -%}
        {%- do types.update(dict.fromkeys(['restarts', 'begins_by_repeat'], 'boolean')) -%}
        {%- do types.update(dict.fromkeys(['backward', 'forward', 'silence_us', 'within_us', 'reopen_after_us', 'unique_us'], 'bigint')) -%}
    {%- endif -%}
    {%- if groups.values() | selectattr('auto') | list -%}
        {%- do types.update({'bake_periods': 'array<struct<from_us: bigint, to_us: bigint, bake_us: bigint>>'}) -%}
    {%- endif -%}
    {%- do return(types) -%}
{%- endmacro %}
