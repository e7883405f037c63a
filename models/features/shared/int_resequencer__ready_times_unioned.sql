{{ config(materialized='ephemeral') }}

-- depends_on: {{ ref('int_resequencer__entries_ready_times') }}
-- depends_on: {{ ref('int_resequencer__linked_ready_times') }}
-- depends_on: {{ ref('int_resequencer__sorted_ready_times') }}
-- depends_on: {{ ref('int_resequencer__session_window_ready_times') }}

{#- What each algorithm has to come to. -#}
{%- set steps = {
    'contiguous': 'entries_ready_times',
    'linked': 'linked_ready_times',
    'sorted': 'sorted_ready_times',
    'sessions': 'session_window_ready_times',
} %}
{%- set columns = [
    'kind', 'algorithm', 'sequence_hash', 'order_group', 'sequence_id', 'epoch', 'is_orderable', 'is_new', 'position', 'sequence_number', 'key_value', 'start_position',
    'arrival_moment', 'rejection_outlet', 'rejected_as', 'message', 'extras', 'skipped', 'threshold', 'last',
    'is_eligible', 'is_first_copy', 'is_first_real_copy', 'is_late', 'is_accepted', 'is_at_threshold', 'gap_deadline_us', 'gap_seen_us',
    'previous_accepted', 'received_below', 'enclosing_range', 'ready_moment', 'previous_ready_moment', 'release_position', 'stand_ins', 'suspension',
    'claimed_at', 'is_claimed', 'writes_state', 'session_end_us',
] %}

-- One row per entry, with when it is ready, from the algorithm that its order group needs.
{% for algorithm in algorithms() -%}
select {{ columns | join(', ') }} from {{ ref('int_resequencer__' ~ steps[algorithm]) }}
{{ 'union all' if not loop.last }}
{% endfor %}
