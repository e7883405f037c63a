models:
  - name: int_resequencer__sequence_close_times
    description: >
      One row per sequence and epoch, with its close time if it has closed by the end of this batch. It has all columns of
      int_resequencer__sequence_aggregates, plus the order group's settings and the delivery state. A sequence closes once its
      threshold has reached its last number and that number is released. If deliveries are tracked, that number must also be
      settled.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: final_us
        description: >
          When the last number is released or claimed, in this run or an earlier one, in microseconds since 1970. Null if that is
          unknown.
      - name: closed_us
        description: When it was closed, in microseconds since 1970. Null while it is open.
      - name: message_ids
        description: >
          Only with its feature. The ids of the messages that are ready at the threshold (int_resequencer__ids_at_threshold). Null for consecutive numbers.
      - name: threshold_number
        description: The threshold as a number, mirrored if the sequence counts down.
      - name: last_number
        description: The last number, mirrored if the sequence counts down.
      - name: delivery_state
        description: Only with its feature. The state of its deliveries (row delivery_state). Null if deliveries are not tracked.
      - name: last_taken
        description: The last release position of this epoch and the earlier ones. Null if there is none.

unit_tests:
  - name: int_resequencer__sequence_close_times__closed
    model: int_resequencer__sequence_close_times
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features', false) and var('resequencer__subscriptions', none) is none }}"}
    description: >
      The clock is 100, and times are in microseconds. open: the last number is unknown. closes: the last number, 2, is released at
      2 and announced at 8. ticks: it is released at a tick after the clock. claimed: it is claimed at 50, so the tick is 60.
      left_before: an earlier run released it at 9. whole: one message waits for a tick. steps: the numbers 10, 20, 30 are the
      positions 1, 2, 3. down: counts down, so its numbers are mirrored. closed_before, ended: the given times are kept. delivers:
      completed at 70. undelivered: the last number is not settled. Epoch 2 of open continues the release positions.
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select
              order_group, 'contiguous' as algorithm, false as is_ranked, order_group = 'down' as is_descending, order_group = 'whole' as holds_whole,
              case order_group when 'steps' then 10L when 'down' then -9L else 1L end as start_number, case order_group when 'steps' then 10L else 1L end as step,
              cast(null as bigint) as alarm_us, cast(null as bigint) as bake_us, case order_group when 'ticks' then 30L end as heartbeat_us,
              cast(null as bigint) as wrap_at, false as counts_arrivals, cast(null as bigint) as max_stand_ins, cast(null as bigint) as ttl_us, order_group = 'delivers' as delivers
          from values ('orders'), ('steps'), ('down'), ('ticks'), ('whole'), ('delivers') as order_groups (order_group)
      - input: ref('int_resequencer__ids_at_threshold')
        format: sql
        rows: |
          select 1L as sequence_hash, 'open' as sequence_id, 1L as epoch, cast(position as bigint) as position, array(concat('m', position)) as message_ids
          from values (2), (3) as threshold_ids (position)
      - input: ref('int_resequencer__delivery_states')
        format: sql
        rows: |
          select
              1L as sequence_hash, name as sequence_id, 1L as epoch, from_json(state, '{% raw %}{{ row_type('delivery_state') }}{% endraw %}') as delivery_state, 80L as changed_us
          from values ('delivers', '{"completed_at": {"us": 70}}'), ('undelivered', '{"waiting": 1}') as states (name, state)
      - input: ref('int_resequencer__sequence_aggregates')
        format: sql
        rows: |
          select
              1L as sequence_hash, order_group, name as sequence_id, cast(epoch as bigint) as epoch, from_json(before, '{% raw %}{{ row_type('sequence_state') }}{% endraw %}') as before, cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as before_last_key_value,
              case when name = 'left_before' then cast(threshold as bigint) end as threshold_before, cast(threshold as bigint) as threshold,
              named_struct('position', cast(threshold as bigint), 'negated_release_us', -9L, 'key_value', cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %})) as top, cast(threshold as bigint) as left_position,
              case when last is not null then named_struct('position', cast(last as bigint), 'known_at', {% raw %}{{ moment_of_timer('cast(known as bigint)') }}{% endraw %}) end as last, cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as last_key_value,
              1L as first_ready, cast(null as bigint) as lowest_held, cast(threshold as bigint) as highest_received, cast(null as bigint) as highest_dropped, 7L as first_us, 1L as received_count, 1L as released_count, 0L as duplicate_count,
              0L as late_count, 1L as settled_numbers, 0L as pending_count, case when name = 'whole' then 2L else 0L end as given_up_now, case when name = 'whole' then 1L else 0L end as leaving_count, 0L as waiting_count, true as has_changed,
              cast(release_us as bigint) as last_released_us, cast(claimed_us as bigint) as last_claimed_us, 9L as updated_us, cast(threshold as bigint) as last_place,
              cast(null as bigint) as gap_seen_us, cast(null as {% raw %}{{ row_type('suspension') }}{% endraw %}) as suspension, cast(threshold as bigint) as newest_position, case when name = 'ended' then 60L end as ended_us,
              cast(null as bigint) as highest_counted, cast(null as struct<position: bigint>) as compared_with, cast(null as bigint) as pending_numbers, cast(array() as array<{% raw %}{{ row_type('skipped_range') }}{% endraw %}>) as skipped, cast(null as bigint) as arrived_us, cast(null as bigint) as restarted_us, cast(null as bigint) as given_up_to, cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}) as kept_at, cast(array() as array<{% raw %}{{ row_type('moment') }}{% endraw %}>) as bypassed_at
          from values
              ('open', 'orders', 1, 3, null, null, null, null, null),
              ('open', 'orders', 2, 1, null, null, null, null, null),
              ('closes', 'orders', 1, 2, 2, 8, 2, null, null),
              ('ticks', 'ticks', 1, 1, 1, 99, 120, null, null),
              ('claimed', 'ticks', 1, 2, 2, 8, null, 50, null),
              ('left_before', 'orders', 1, 2, 2, 8, null, null, '{"threshold": 2, "threshold_released_us": 9}'),
              ('whole', 'whole', 1, 2, 2, 8, 2, null, null),
              ('steps', 'steps', 1, 1, 3, 1, null, null, null),
              ('down', 'down', 1, -9, -7, 1, null, null, null),
              ('closed_before', 'orders', 1, 2, 2, 8, 2, null, '{"closed_us": 7}'),
              ('ended', 'orders', 1, 2, null, null, null, null, null),
              ('delivers', 'delivers', 1, 2, 2, 8, 2, null, null),
              ('undelivered', 'delivers', 1, 2, 2, 8, 2, null, null)
              as counts (name, order_group, epoch, threshold, last, known, release_us, claimed_us, before)
    expect:
      format: csv
      rows: |
        sequence_id,epoch,threshold_number,last_number,final_us,closed_us,last_taken,message_ids
        open,1,3,,,,3,"array(""m3"")"
        open,2,1,,,,3,
        closes,1,2,2,2,8,2,
        ticks,1,1,1,120,,1,
        claimed,1,2,2,60,60,2,
        left_before,1,2,2,9,9,2,
        whole,1,2,2,2,,2,
        steps,1,10,30,,,1,
        down,1,-9,-7,,,-9,
        closed_before,1,2,2,2,7,2,
        ended,1,2,,,60,2,
        delivers,1,2,2,2,70,2,
        undelivered,1,2,2,2,,2,
