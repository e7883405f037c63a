models:
  - name: int_resequencer__sequence_states
    description: >
      One row per sequence and epoch, with its state after this batch. The next batch starts from that state. It has all columns of
      int_resequencer__sequence_close_times. The state holds numbers, not positions.
    columns:
      - name: begins_at
        description: The number it begins at. Null with start auto.
      - name: next_number
        description: The number expected next, as published. Null with start auto before the first release.
      - name: last_text
        description: The last number or key, as published. Null if there is none.
      - name: state
        description: The state that the ledger stores (row sequence_state).
      - name: has_changed
        description: Whether the sequence has a new arrival, final verdict or delivery outcome.

unit_tests:
  - name: int_resequencer__sequence_states__in_numbers
    model: int_resequencer__sequence_states
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      open: the last number is unknown. steps: the numbers 10, 20, 30 are the positions 1, 2, 3. down: counts down, so its numbers
      are mirrored. waits: no message is ready, so the start is expected. reported: only its deliveries have changed.
    given:
      - input: ref('int_resequencer__sequence_close_times')
        format: sql
        rows: |
          select
              *, 'contiguous' as algorithm, false as is_ranked, sequence_id = 'down' as is_descending, false as counts_on, sequence_id = 'open' as has_changed,
              threshold * step as threshold_number, threshold as left_position, threshold as highest_received, threshold as last_taken,
              from_json('{"updated_us": 9}', '{% raw %}{{ row_type('sequence_state') }}{% endraw %}') as before, if(sequence_id = 'reported', 80L, 1L) as changed_us,
              cast(null as {% raw %}{{ row_type('delivery_state') }}{% endraw %}) as delivery_state, cast(null as {% raw %}{{ row_type('suspension') }}{% endraw %}) as suspension,
              cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as last_key_value, cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as before_last_key_value,
              cast(null as struct<known_at: {% raw %}{{ row_type('moment') }}{% endraw %}>) as last, cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}) as kept_at,
              cast(array() as array<{% raw %}{{ row_type('moment') }}{% endraw %}>) as bypassed_at, cast(array() as array<{% raw %}{{ row_type('skipped_range') }}{% endraw %}>) as skipped,
              cast(null as struct<position: bigint, declarations: array<string>>) as compared_with, named_struct('negated_release_us', -9L) as top, array('m') as message_ids,
              1L as received_count, 1L as released_count, 0L as duplicate_count, 0L as late_count, 1L as settled_numbers, 0L as pending_count,
              0L as given_up_places, 9L as updated_us, 7L as first_us, 1L as first_ready, nothing as threshold_before, nothing as lowest_held, nothing as highest_dropped,
              nothing as closed_us, nothing as newest_position, nothing as gap_seen_us, nothing as suspends_after_us, nothing as highest_counted, nothing as arrived_us,
              nothing as restarted_us, nothing as given_up_to, nothing as pending_numbers
          from values
              ('open', 1L, 1L, 3L, null, bigint(null)),
              ('steps', 10L, 10L, 1L, 30L, null),
              ('down', -9L, 1L, -9L, -7L, null),
              ('waits', 5L, 1L, null, null, null),
              ('reported', 1L, 1L, 2L, 2L, null)
              as closing (sequence_id, start_number, step, threshold, last_number, nothing)
    expect:
      format: csv
      rows: |
        sequence_id,begins_at,next_number,last_text,has_changed
        open,1,4,,true
        steps,10,20,30,false
        down,-9,7,6,false
        waits,5,5,,false
        reported,1,3,2,true
