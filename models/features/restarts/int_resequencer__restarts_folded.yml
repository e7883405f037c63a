models:
  - name: int_resequencer__restarts_folded
    description: >
      One row per sequence that tracks restarts (restart, max_gap, reopen_after, or wrap_at with reopen or reset) and has new
      events. It lists the epochs that open and the findings about single messages. The epoch of a message depends on the earlier
      messages, so the model is a fold. It is empty if no ruleset tracks restarts.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: newest_epoch
        description: The newest epoch of earlier runs, or 1 for a new sequence.
      - name: found
        description: >
          openings lists the new epochs in order: when each opens, its first expected number, and its cause (restart, reopen, reset,
          or behind for a restart after an end). placed lists single messages by arrival moment, with their effective arrival
          (moved_to), their number, and why they are rejected (rejected_as). reference is the position that later numbers are
          compared with.

unit_tests:
  - name: int_resequencer__restarts_folded__folds
    model: int_resequencer__restarts_folded
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds, the start is 1, and there is no bake time. confirmed: 9 is too far ahead at 2, and 10 confirms it
      at 3. refuted: 2 arrives instead. waits: no message follows before the clock. stopped: the candidate waits for at most 5.
      silent: no arrival for 10. repeats: 2 is already held, with another body. too_far: 9 is more than 5 ahead. wraps: 0 after 3
      becomes 4. reopens: 1 arrives after the last number, and within 5 it is a duplicate. spans: each message covers three numbers,
      so 15 confirms 12. names: 20 names 9 as its predecessor, which confirms it. dropped: 5 is no longer the highest, so 8 is too
      far ahead. suspended: 3 has waited so long for 2 that the epoch is suspended and cannot expire. failing: a failure of 1
      prevents expiry too.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: restarts, restart: {forward: 5}}]
    given:
      - input: ref('int_resequencer__restart_events')
        format: sql
        rows: |
          select
              1L as sequence_hash, name as sequence_id, 1L as newest_epoch,
              named_struct(
                  'wrap_at', case when name = 'wraps' then 4L end, 'wrap_to', 0L, 'backward', case when name = 'wraps' then 1L end,
                  'forward', case when name in ('confirmed', 'refuted', 'waits', 'stopped', 'spans', 'names') then 5L when name = 'wraps' then 2L end,
                  'restarts', name not in ('too_far', 'reopens', 'dropped', 'suspended', 'failing'), 'begins_by_repeat', name = 'repeats', 'silence_us', case when name = 'silent' then 10L end,
                  'within_us', case when name = 'stopped' then 5L end, 'max_gap', case when name in ('too_far', 'dropped') then 5L end,
                  'reopen_after_us', case when name = 'reopens' then 5L end, 'reopens', name in ('reopens', 'suspended', 'failing'), 'holds_whole', false,
                  'start_position', 1L, 'step', 1L, 'expire_us', case when name in ('suspended', 'failing') then 10L end, 'alarm_us', 5L,
                  'linked_by', case name when 'spans' then 'span_to' when 'names' then 'previous' end
              ) as rules,
              -- An event is: action, when, position, and then last, other (another body), or after which number it comes.
              transform(events, one -> {% raw %}{{ restart_event(
                  "named_struct('us', cast(split_part(one, ' ', 2) as bigint), 'ingest', 1L, 'arrived_us', cast(split_part(one, ' ', 2) as bigint), 'intake', 1L, 'place', 10 * cast(split_part(one, ' ', 2) as bigint))",
                  "split_part(one, ' ', 1)", "cast(split_part(one, ' ', 3) as bigint)", is_last="one like '% last%'", body_hash="case when one like '% other%' then 2 else 1 end",
                  to_position='5', width="case when name = 'spans' then 2 else 0 end", previous="try_cast(split_part(one, ' after ', 2) as bigint)", of_message="if(one like 'message%', null, 'm')"
              ) }}{% endraw %}) as events,
              cast(struct(null, null, array(), array(), array(), 1, null, null, false, null, null, array(), null, array(), null, null, null, array(), array()) as {% raw %}{{ row_type('comparison') }}{% endraw %}) as before
          from values
              ('confirmed', array('message 1 1', 'message 2 9', 'message 3 10')),
              ('refuted', array('message 1 1', 'message 2 9', 'message 3 2')),
              ('waits', array('message 1 1', 'message 2 9', 'clock 9 0')),
              ('stopped', array('message 1 1', 'message 2 9', 'message 7 10')),
              ('silent', array('message 1 5', 'message 11 3')),
              ('repeats', array('message 1 2', 'message 2 2', 'message 3 2 other')),
              ('too_far', array('message 1 1', 'message 2 9')),
              ('wraps', array('message 1 1', 'message 2 3', 'message 3 0')),
              ('reopens', array('message 1 1 last', 'message 5 1', 'message 6 1')),
              ('spans', array('message 1 1', 'message 2 12', 'message 3 15')),
              ('names', array('message 1 1', 'message 2 9 after 7', 'message 3 20 after 9')),
              ('dropped', array('message 1 1', 'message 2 5', 'drop 3 5', 'message 4 8')),
              ('suspended', array('message 1 1', 'message 2 3', 'message 50 2', 'message 70 1')),
              ('failing', array('message 1 1', 'failing 2 0', 'message 50 2', 'settled 55 0', 'message 64 3', 'message 80 1'))
              as comparing (name, events)
    expect:
      format: dict
      rows:
        - {sequence_id: confirmed, newest_epoch: 1, found: 'struct(array(struct(struct(3, 1, 3, 1, 29), 9, "restart")), array(struct(struct(2, 1, 2, 1, 20), struct(3, 1, 3, 1, 29), 9, null), struct(struct(3, 1, 3, 1, 30), struct(3, 1, 3, 1, 30), 10, null)), 10, array())'}
        - {sequence_id: refuted, newest_epoch: 1, found: 'struct(array(), array(struct(struct(2, 1, 2, 1, 20), struct(3, 1, 3, 1, 29), 9, null)), 2, array())'}
        - {sequence_id: waits, newest_epoch: 1, found: 'struct(array(), array(struct(struct(2, 1, 2, 1, 20), struct(2, 1, 2, 1, 20), 9, "awaiting_confirmation")), 1, array())'}
        - {sequence_id: stopped, newest_epoch: 1, found: 'struct(array(), array(struct(struct(2, 1, 2, 1, 20), struct(7, -9223372036854775808, -9223372036854775808, -9223372036854775808, null), 9, null), struct(struct(7, 1, 7, 1, 70), struct(7, 1, 7, 1, 70), 10, "awaiting_confirmation")), 1, array())'}
        - {sequence_id: silent, newest_epoch: 1, found: 'struct(array(struct(struct(11, 1, 11, 1, 110), 3, "restart")), array(struct(struct(11, 1, 11, 1, 110), struct(11, 1, 11, 1, 110), 3, null)), 3, array())'}
        - {sequence_id: repeats, newest_epoch: 1, found: 'struct(array(struct(struct(3, 1, 3, 1, 30), 2, "restart")), array(struct(struct(3, 1, 3, 1, 30), struct(3, 1, 3, 1, 30), 2, null)), 2, array())'}
        - {sequence_id: too_far, newest_epoch: 1, found: 'struct(array(), array(struct(struct(2, 1, 2, 1, 20), struct(2, 1, 2, 1, 20), 9, "too_far_ahead")), 1, array())'}
        - {sequence_id: wraps, newest_epoch: 1, found: 'struct(array(), array(struct(struct(1, 1, 1, 1, 10), struct(1, 1, 1, 1, 10), 1, null), struct(struct(2, 1, 2, 1, 20), struct(2, 1, 2, 1, 20), 3, null), struct(struct(3, 1, 3, 1, 30), struct(3, 1, 3, 1, 30), 4, null)), 4, array())'}
        - {sequence_id: reopens, newest_epoch: 1, found: 'struct(array(struct(struct(6, 1, 6, 1, 60), 1, "reopen")), array(struct(struct(6, 1, 6, 1, 60), struct(6, 1, 6, 1, 60), 1, null)), 1, array())'}
        - {sequence_id: spans, newest_epoch: 1, found: 'struct(array(struct(struct(3, 1, 3, 1, 29), 12, "restart")), array(struct(struct(2, 1, 2, 1, 20), struct(3, 1, 3, 1, 29), 12, null), struct(struct(3, 1, 3, 1, 30), struct(3, 1, 3, 1, 30), 15, null)), 17, array())'}
        - {sequence_id: names, newest_epoch: 1, found: 'struct(array(struct(struct(3, 1, 3, 1, 29), 9, "restart")), array(struct(struct(2, 1, 2, 1, 20), struct(3, 1, 3, 1, 29), 9, null), struct(struct(3, 1, 3, 1, 30), struct(3, 1, 3, 1, 30), 20, null)), 20, array())'}
        - {sequence_id: dropped, newest_epoch: 1, found: 'struct(array(), array(struct(struct(4, 1, 4, 1, 40), struct(4, 1, 4, 1, 40), 8, "too_far_ahead")), 1, array())'}
        - {sequence_id: suspended, newest_epoch: 1, found: 'struct(array(struct(struct(70, 1, 70, 1, 700), 1, "reopen")), array(struct(struct(70, 1, 70, 1, 700), struct(70, 1, 70, 1, 700), 1, null)), 1, array())'}
        - {sequence_id: failing, newest_epoch: 1, found: 'struct(array(struct(struct(80, 1, 80, 1, 800), 1, "reopen")), array(struct(struct(80, 1, 80, 1, 800), struct(80, 1, 80, 1, 800), 1, null)), 1, array())'}
