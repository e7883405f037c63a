{% macro chain() -%}
    {#-
        The steps from records to verdicts, in order. Each step reads the last one before it that is in use.
          feature     the step is in use only with this feature (used_features.sql). Plain steps have none.
          otherwise   the columns that the step adds, with their values where it is not in use. Other features and models/ledger
                      read them. The steps in models/ordering do not.
    -#}
    {%- set no_moment = 'cast(null as ' ~ row_type('moment') ~ ')' -%}
    {%- set no_number, no_text = 'cast(null as bigint)', 'cast(null as string)' -%}
    {%- do return([
        {'step': 'records'},
            {'step': 'forwarded', 'feature': 'forwarding'},
        {'step': 'routed'},
            {'step': 'lookback_rows', 'feature': 'lookback'},
        {'step': 'new_messages'},
        {'step': 'entries_unioned'},
            {'step': 'entries_with_actions', 'feature': 'skips_and_resets'},
            {'step': 'message_ids_deduplicated', 'feature': 'unique_ids'},
            {'step': 'claims_added', 'feature': 'claims'},
        {'step': 'entries_positioned'},
            {'step': 'algorithms_assigned', 'feature': 'other_algorithms', 'otherwise': {'algorithm': "'contiguous'", 'dedupe_id': "''"}},
            {'step': 'deadlines_advised', 'feature': 'auto_bake_time'},
            {'step': 'keys_ranked', 'feature': 'ranked_keys'},
            {'step': 'keys_ranked_mixed_order', 'feature': 'mixed_order'},
            {'step': 'arrivals_numbered', 'feature': 'fifo'},
            {'step': 'numbers_unwrapped', 'feature': 'wraparound'},
            {'step': 'epochs_cleared', 'feature': 'epochs'},
            {'step': 'restarts_applied', 'feature': 'restarts'},
            {'step': 'restart_states_added', 'feature': 'restarts', 'otherwise': {'stands_again': 'false'}},
            {'step': 'epochs_assigned', 'feature': 'epochs'},
            {'step': 'claims_matched', 'feature': 'claims'},
            {'step': 'drops_applied', 'feature': 'drops'},
            {'step': 'links_resolved', 'feature': 'linked_messages'},
        {'step': 'entries_bounds_checked'},
            {'step': 'start_delayed', 'feature': 'start_after'},
            {'step': 'contiguous_entries', 'feature': 'other_algorithms'},
            {'step': 'deadlines_forced', 'feature': 'forced_deadlines'},
        {'step': 'entries_flagged_late'},
            {'step': 'real_copies_flagged', 'feature': 'send_times'},
            {'step': 'stand_ins_counted', 'feature': 'stand_ins', 'otherwise': {
                'suspension': 'cast(null as ' ~ row_type('suspension') ~ ')', 'stand_ins': '0L',
            }},
        {'step': 'entries_ready_times'},
            {'step': 'ready_times_unioned', 'feature': 'other_algorithms', 'otherwise': {
                'claimed_at': no_moment, 'is_claimed': 'false', 'session_end_us': no_number,
            }},
            {'step': 'duplicates_replaced', 'feature': 'replace_duplicates', 'otherwise': {
                'replaced_at': no_moment, 'baking_since_us': no_number,
            }},
            {'step': 'whole_sequences_held', 'feature': 'hold', 'otherwise': {'holds_whole': 'false'}},
            {'step': 'partial_sequences_released', 'feature': 'partial_release', 'otherwise': {
                'ends_at': no_moment, 'left_up_to': no_number, 'tail': 'cast(null as ' ~ row_type('skipped_range') ~ ')',
            }},
            {'step': 'releases_on_heartbeat', 'feature': 'heartbeat'},
        {'step': 'entries_release_times'},
            {'step': 'entries_withdrawn', 'feature': 'withdrawals'},
            {'step': 'overflow_applied', 'feature': 'buffer_limit', 'otherwise': {'overflow': no_text}},
            {'step': 'release_positions_offset', 'feature': 'epochs'},
            {'step': 'deliveries_applied', 'feature': 'send_times', 'otherwise': {
                'delivery_block_reason': no_text, 'delivery_blocked_by': no_number, 'is_given_up': 'false', 'given_up_before': '0L',
                'unused_places': '0L', 'comes_after_end': 'false', 'ended_by': no_text, 'ended_us': no_number,
            }},
            {'step': 'held_messages_expired', 'feature': 'restarts'},
            {'step': 'verdicts_forced', 'feature': 'forced_verdicts', 'otherwise': {'was_gap_filled': 'false'}},
        {'step': 'verdicts'},
    ]) -%}
{%- endmacro %}
