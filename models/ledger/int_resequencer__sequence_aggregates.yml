version: 2

models:
  - name: int_resequencer__sequence_aggregates
    description: >
      One row is one sequence in one epoch, and what its entries come to in this batch: sums, highest and lowest positions of its verdicts, by one aggregate.
      Positions, not numbers; int_resequencer__sequence_states says what follows from them.
    columns:
      - name: sequence_hash
        description: Hash of the order group and the sequence id.
      - name: order_group
        description: The order group.
      - name: sequence_id
        description: The sequence id.
      - name: epoch
        description: 1, and one more each time the sequence began again.
      - name: before
        description: The state that the batch before left. Null if the sequence is new.
      - name: before_last_key_value
        description: The last key that the batch before knew, where keys are values. Null elsewhere.
      - name: threshold_before
        description: The threshold of the batch before, as a position. Null before the first release.
      - name: threshold
        description: The position of the highest that is ready, or claimed, or was before. Null if nothing is.
      - name: top
        description: "That position, with when it was first released (negated_release_us: negative) and its key where keys are values."
      - name: left_position
        description: The position of the highest that has left in this batch. Null if nothing did.
      - name: last
        description: The last number as a position, and the moment at which it was announced. Null if there is none.
      - name: last_key_value
        description: The last key, if it was announced in this batch and keys are values. Null elsewhere.
      - name: first_ready
        description: The lowest position that is ready in this batch. Null if none is.
      - name: lowest_held
        description: The lowest position that is held. Null if none is.
      - name: highest_received
        description: The highest position that took part in this batch. Null if none did.
      - name: received_count
        description: How many messages have arrived in this batch.
      - name: released_count
        description: How many have left in this batch.
      - name: duplicate_count
        description: How many were duplicates in this batch.
      - name: late_count
        description: How many were late in this batch.
      - name: settled_numbers
        description: How many numbers were settled in this batch.
      - name: pending_count
        description: How many messages are held.
      - name: leaving_count
        description: How many of them are ready.
      - name: waiting_count
        description: How many of those wait for a heartbeat only, and not for their whole sequence.
      - name: has_changed
        description: Whether anything new has arrived for it, or anything was decided.
      - name: last_released_us
        description: When the first message at or above the last number leaves, in microseconds since 1970. Null if none is ready.
      - name: last_claimed_us
        description: When the last number or a higher one was claimed, in microseconds since 1970. Null if it was not.
      - name: updated_us
        description: When something last arrived or left, was said not to come, or was dropped, in microseconds since 1970. Null if nothing was.
      - name: last_place
        description: The highest release position given in this batch. Null if none was.
      - name: gap_seen_us
        description: Since when the lowest gap has been known, in microseconds since 1970. Null if nothing waits for one.
      - name: suspension
        description: The gap that suspends the sequence, from its first position to the position that waits above it. Null if none does.
      - name: newest_position
        description: The position that arrived last in this batch. Null if none did.
      - name: highest_counted
        description: The highest position that has come, or was filled, in this batch. Null where no sequence is read message by message.
      - name: compared_with
        description: The position that later numbers are compared with (restart, max_gap), as int_resequencer__restarts_folded has found it. Null where that had nothing to read.
      - name: arrived_us
        description: When a message arrived last, in microseconds since 1970. Null where nothing is compared.
      - name: restarted_us
        description: When its sender began again, in microseconds since 1970. Null if it did not.
      - name: kept_at
        description: The moment of the last message that came in this batch and was not bypassed. Null if all were.
      - name: bypassed_at
        description: The moments of those that were.
      - name: ended_us
        description: When the sequence was ended from outside, in microseconds since 1970. Null if it was not.
      - name: skipped
        description: The skipped ranges that it carried.
      - name: came_after_all
        description: Positions in them that have arrived after all.
      - name: gaps_below
        description: The numbers missing below each of its new numbers.
      - name: filled
        description: The numbers that operators and senders filled and that have not come, as ranges.

unit_tests:
  - name: int_resequencer__sequence_aggregates__of_verdicts
    model: int_resequencer__sequence_aggregates
    description: >
      Times in microseconds. open: two numbers are released, one is held, one is a repeat and one late. closes: the last number has left. goes_on: a message that was held by an earlier run leaves.
      ticks: the last number is ready and leaves at a tick. idle: nothing has changed. acted: at 30 a number is said not to come, at 40 a message is dropped.
      What is not ordered is of no sequence.
    overrides:
      macros: {has_mode: false}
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
