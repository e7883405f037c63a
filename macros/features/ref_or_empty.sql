{% macro ref_or_empty(name) -%}
    {#- A feature's model that other steps join. Where the feature is not in use, a query with the model's columns and no rows. -#}
    {%- set moment = row_type('moment') -%}
    {%- set activity = 'struct<arrival_moment: ' ~ moment ~ ', action: string, position: bigint, deadline_us: bigint,'
        ~ ' announced_last: bigint, is_refused: boolean, is_beyond: boolean, to_position: bigint, subject: string>' -%}
    {%- set feature, columns = {
        'activity_events': ('expiring_epochs', {'events': 'array<' ~ activity ~ '>', 'failing': 'array<string>'}),
        'close_and_reset_actions': ('operator_actions', {
            'arrival_moment': moment, 'action': 'string', 'begins_at': 'bigint', 'step': 'bigint',
        }),
        'delivery_states': ('send_times', {'epoch': 'bigint', 'delivery_state': row_type('delivery_state'), 'changed_us': 'bigint'}),
        'drop_actions': ('operator_actions', {'arrival_moment': moment, 'from_position': 'bigint', 'to_position': 'bigint'}),
        'idle_periods': ('expiry', {'last_activity_us': 'bigint', 'expires_us': 'bigint', 'silences': 'array<bigint>'}),
        'ids_at_threshold': ('sorted_keys', {'epoch': 'bigint', 'position': 'bigint', 'message_ids': 'array<string>'}),
        'oversized_gap_candidates': ('stand_ins', {}),
        'reopens_folded': ('reopens', {'newest_epoch': 'bigint', 'openings': 'array<' ~ moment ~ '>'}),
        'resend_targets': ('resends', {
            'order_group': 'string', 'intake': 'bigint', 'place': 'bigint', 'message_id': 'string', 'ruleset': 'string',
            'number': 'bigint', 'epoch': 'bigint', 'course': row_type('course'),
        }),
        'tumbling_window_starts': ('tumbling_windows', {'session_starts': 'array<bigint>'}),
    }[name.rpartition('__')[2]] -%}
    {%- if feature_in_use(feature) -%}{%- do return(ref(name)) -%}{%- endif -%}
    {%- set nulls = [] -%}
    {%- for column, type in dict(columns, sequence_hash='bigint', sequence_id='string').items() -%}
        {%- do nulls.append('cast(null as ' ~ type ~ ') as ' ~ column) -%}
    {%- endfor -%}
    {%- do return('(select ' ~ nulls | join(', ') ~ ' where false) as no_rows') -%}
{%- endmacro %}
