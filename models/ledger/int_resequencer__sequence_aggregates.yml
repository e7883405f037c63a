models:
  - name: int_resequencer__sequence_aggregates
    description: >
      One row per sequence and epoch, with the counts and the highest and lowest positions of its verdicts in this batch. A single
      aggregate computes them all. The values are positions, not numbers. int_resequencer__sequence_states derives the new state
      from them.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: before
        description: The state after the previous batch. Null if the sequence is new.
      - name: before_last_key_value
        description: The last key as known to the previous batch. Null if keys are integers.
      - name: threshold_before
        description: The threshold of the previous batch, as a position. Null before the first release.
      - name: threshold
        description: The highest position that is ready or claimed, in this batch or an earlier one. Null if there is none.
      - name: top
        description: That position, with its first release time negated (negated_release_us), and its key if keys are not integers.
      - name: left_position
        description: The highest position released in this batch. Null if none was.
      - name: last
        description: The last number as a position, and the moment at which it was announced. Null if there is none.
      - name: last_key_value
        description: The last key, if it was announced in this batch and keys are not integers. Otherwise null.
      - name: first_ready
        description: The lowest position that is ready in this batch. Null if none is.
      - name: lowest_held
        description: The lowest position that is held. Null if none is.
      - name: highest_received
        description: The highest position that took part in this batch. Null if none did.
      - name: received_count
        description: How many messages have arrived in this batch.
      - name: released_count
        description: How many were released in this batch.
      - name: duplicate_count
        description: How many were duplicates in this batch.
      - name: late_count
        description: How many were late in this batch.
      - name: settled_numbers
        description: How many numbers were settled in this batch.
      - name: pending_count
        description: How many messages are held.
      - name: leaving_count
        description: Only with its feature. How many of them are ready.
      - name: waiting_count
        description: How many of those wait for a heartbeat only, and not for their whole sequence.
      - name: has_changed
        description: Whether the sequence has a new entry or a final verdict in this batch.
      - name: last_released_us
        description: When the first message at or above the last number is released, in microseconds since 1970. Null if none is ready.
      - name: last_claimed_us
        description: Only with its feature. When the last number or a higher one was claimed, in microseconds since 1970. Null if it was not.
      - name: updated_us
        description: The time of the latest arrival, release, fill or drop, in microseconds since 1970. Null if there was none.
      - name: last_place
        description: The highest release position given in this batch. Null if none was.
      - name: gap_seen_us
        description: When the lowest gap was detected, in microseconds since 1970. Null if no message waits for a gap.
      - name: suspension
        description: Only with its feature. The gap that suspends the sequence, from its first position to the position that waits above it. Null if none does.
      - name: newest_position
        description: Only with its feature. The position that arrived last in this batch. Null if none did.
      - name: highest_counted
        description: Only with its feature. The highest position that arrived or was filled in this batch.
      - name: compared_with
        description: >
          Only with its feature. The position that later numbers are compared with (restart, max_gap), from int_resequencer__restarts_folded. Null if that
          fold had no events.
      - name: arrived_us
        description: Only with its feature. When the latest message arrived, in microseconds since 1970.
      - name: restarted_us
        description: Only with its feature. When the sender restarted, in microseconds since 1970. Null if it did not.
      - name: kept_at
        description: The arrival moment of the latest new message that was not bypassed. Null if all were bypassed.
      - name: bypassed_at
        description: The arrival moments of the new messages that were bypassed.
      - name: ended_us
        description: Only with its feature. When the sequence was ended early, for example by an operator, in microseconds since 1970. Null if it was not.
      - name: skipped
        description: The skipped ranges from earlier batches.
      - name: came_after_all
        description: The positions in those ranges that have now arrived.
      - name: gaps_below
        description: The numbers missing below each of its new numbers.
      - name: filled
        description: Only with its feature. The ranges of numbers that operators or senders have filled and that have not arrived.

unit_tests:
  - name: int_resequencer__sequence_aggregates__of_verdicts
    model: int_resequencer__sequence_aggregates
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds. open: two numbers are released, one is held, one is a duplicate and one is late. closes: the last
      number is released. goes_on: a message that an earlier run held is released. ticks: the last number is ready and waits for a
      tick. idle: nothing has changed. acted: a number is filled at 30, and a message is dropped at 40. Messages that are not
      orderable belong to no sequence.
    given:
      - input: ref('int_resequencer__verdicts_with_gaps')
        format: sql
        rows: |
          select
              name <> 'beside' as is_orderable, kind, 'contiguous' as algorithm, 1L as sequence_hash, name as sequence_id, 1L as epoch,
              case when name in ('steps', 'down', 'ticks') then name else 'orders' end as order_group, cast(position as bigint) as position,
              case when kind = 'state' then cast(position as bigint) end as threshold, cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as key_value,
              named_struct('us', at, 'ingest', 1L, 'arrived_us', at, 'intake', 1L, 'place', 1L) as arrival_moment,
              case when last is not null then named_struct(
                  'position', cast(last as bigint), 'known_at', named_struct('us', cast(known as bigint), 'ingest', 1L, 'arrived_us', cast(known as bigint), 'intake', 1L, 'place', 1L)
              ) end as last,
              named_struct('is_last', position = last) as message, kind = 'message' and name <> 'goes_on' as is_new, kind = 'message' as is_eligible,
              verdict, reason, verdict = 'released' or due is not null and due > 100 as is_ready, verdict = 'released' as is_released, verdict = 'pending' as is_accepted,
              cast(due as bigint) as release_us, named_struct('us', cast(due as bigint)) as release_moment, false as holds_whole, verdict = 'bypass' and reason = 'after_last' as is_given_up, cast(null as string) as ended_by, 0L as stand_ins, 0L as unused_places, cast(place as bigint) as release_position, at as gap_seen_us,
              case when verdict = 'released' or reason = 'late' then 1 else 0 end as settles, cast(null as {% raw %}{{ row_type('suspension') }}{% endraw %}) as suspension,
              cast(null as {% raw %}{{ row_type('skipped_range') }}{% endraw %}) as skipped, cast(null as bigint) as came_after_all,
              cast(null as struct<range_start: bigint, range_end: bigint, state: string, detected_us: bigint, blocking_us: bigint, is_given_up: boolean>) as gap_below,
              cast(null as {% raw %}{{ row_type('skipped_range') }}{% endraw %}) as filled_range,
              cast(null as bigint) as ended_us, cast(null as bigint) as left_up_to, cast(null as string) as overflow,
              named_struct(
                  'state', case when kind = 'state' then from_json(
                      '{"threshold": 2, "left_threshold": 2, "threshold_released_us": 9, "first_number": 1, "highest_received": 2, "received_count": 5, "released_count": 2, "duplicate_count": 2, "late_count": 1, "settled_numbers": 2, "updated_us": 9, "last_position": 2}',
                      '{% raw %}{{ row_type('sequence_state') }}{% endraw %}'
                  ) end,
                  'last_key_value', cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}),
                  'link', cast(null as {% raw %}{{ row_type('link') }}{% endraw %}),
                  'compared_with', cast(null as struct<position: bigint>), 'original_arrival', cast(null as struct<us: bigint>),
                  'ends_at', cast(null as struct<us: bigint>),
                  'removed_at', case when reason = 'dropped' then named_struct('us', 40L) end
              ) as extras
          from (
              select name, kind, position, cast(at as bigint) as at, verdict, reason, due, place, last, known
              from values
                  ('open', 'message', 1, 1, 'released', null, 3, 1, null, null),
                  ('open', 'message', 1, 4, 'bypass', 'duplicate', null, null, null, null),
                  ('open', 'message', 2, 5, 'bypass', 'late', null, null, null, null),
                  ('open', 'message', 3, 2, 'released', null, 3, 2, null, null),
                  ('open', 'message', 5, 6, 'pending', 'baking', null, null, null, null),
                  ('closes', 'message', 1, 1, 'released', null, 1, 1, 2, 8),
                  ('closes', 'message', 2, 2, 'released', null, 2, 2, 2, 8),
                  ('goes_on', 'state', 2, null, null, null, null, null, null, null),
                  ('goes_on', 'message', 3, 20, 'released', null, 20, 3, null, null),
                  ('idle', 'state', 2, null, null, null, null, null, null, null),
                  ('ticks', 'message', 1, 99, 'pending', 'baking', 120, 1, 1, 99),
                  ('steps', 'message', 1, 1, 'released', null, 1, 1, 3, 1),
                  ('beside', 'message', 1, 1, 'released', null, 1, 1, null, null),
                  ('acted', 'message', 3, 5, 'pending', 'baking', null, null, null, null),
                  ('acted', 'fill', 2, 30, null, null, null, null, null, null),
                  ('acted', 'message', 4, 6, 'failure', 'dropped', null, null, null, null),
                  ('down', 'message', -9, 1, 'released', null, 1, 1, -7, 1)
                  as rows_ (name, kind, position, at, verdict, reason, due, place, last, known)
          )
    expect:
      format: csv
      rows: |
        sequence_id,threshold_before,threshold,left_position,first_ready,lowest_held,highest_received,settled_numbers,pending_count,leaving_count,waiting_count,has_changed,received_count,released_count,duplicate_count,late_count,last_released_us,updated_us,last_place,newest_position
        open,,3,3,1,5,5,3,1,0,0,true,5,2,1,1,,6,2,5
        closes,,2,2,1,,2,2,0,0,0,true,2,2,0,0,2,2,2,2
        goes_on,2,3,3,3,,3,1,0,0,0,true,0,1,0,0,,20,3,
        idle,2,2,,,,,0,0,0,0,false,0,0,0,0,,,,
        ticks,,1,,1,1,1,0,1,1,1,true,1,0,0,0,120,99,1,1
        steps,,1,1,1,,1,1,0,0,0,true,1,1,0,0,,1,1,1
        acted,,,,,3,4,0,1,0,0,true,2,0,0,0,,40,,4
        down,,-9,-9,-9,,-9,1,0,0,0,true,1,1,0,0,,1,1,-9
