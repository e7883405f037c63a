models:
  - name: int_resequencer__verdicts_explained
    description: >
      One row per entry, with the details that depend on the new state of its sequence: why a message is held, what blocks it, and
      why it failed.
    columns:
      - name: late_by_ms
        description: By how many milliseconds a late message was late. Null for all others.
      - name: reason
        description: The reason for the verdict. For a held message this step can change it to suspended or waiting_for_predecessor.
      - name: is_blocked
        description: Whether it is held because a lower number is missing.
      - name: detail
        description: The problem, in words. Null unless the message failed or routing rejected it.

unit_tests:
  - name: int_resequencer__verdicts_explained__why_held
    model: int_resequencer__verdicts_explained
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100. A message is held because its bake time is running, a lower number is missing, an overdue gap waits for a
      decision, or it is ready and waits for a tick. Each failure gets its detail.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: null
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__verdicts_with_state')
        format: sql
        rows: |
          select
              name, verdict, reason, algorithm, is_ready, 1L as sequence_hash, 1L as epoch, false as was_gap_filled, named_struct('intake', 1L, 'place', case when name in ('late', 'parked') then 1L else 3L end) as arrival_moment, verdict <> 'failure' or name <> 'rejected' as is_orderable, name in ('whole', 'whole_tick') as holds_whole, 7L as position,
              1L as start_position, cast(begins_at as bigint) as begins_at, '9' as last_text,
              named_struct('suspends_us', suspends, 'left_threshold', case when name = 'auto_going_on' then 3L end) as state,
              named_struct('is_last', name = 'contradictory', 'sequence_total', 8L, 'rejection_detail', case when name = 'rejected' then 'no number' end) as message,
              case when name = 'parked' then 'parked' end as delivery_block_reason, named_struct('us', case when name = 'whole_tick' then 99L end) as release_moment,
              case name when 'expired' then 'expiration' when 'terminated' then 'termination' end as ended_by, 1000001L as ended_us
          from values
              ('predecessor', 'pending', 'baking', 'contiguous', false, 1, null),
              ('auto', 'pending', 'baking', 'contiguous', false, null, null),
              ('auto_going_on', 'pending', 'baking', 'contiguous', false, null, null),
              ('sorted', 'pending', 'baking', 'sorted', false, 1, null),
              ('suspended', 'pending', 'baking', 'contiguous', false, null, 100),
              ('not_yet', 'pending', 'baking', 'contiguous', false, 1, 101),
              ('tick', 'pending', 'baking', 'contiguous', true, 1, null),
              ('whole', 'pending', 'baking', 'contiguous', true, 1, null),
              ('whole_tick', 'pending', 'baking', 'contiguous', true, 1, null),
              ('parked', 'pending', 'parked', 'contiguous', true, 1, null),
              ('released', 'released', null, 'contiguous', true, 1, null),
              ('rejected', 'failure', 'invalid_key', 'contiguous', false, 1, null),
              ('conflict', 'failure', 'last_conflict', 'contiguous', false, 1, null),
              ('contradictory', 'failure', 'last_conflict', 'contiguous', false, 1, null),
              ('expired', 'failure', 'expired', 'contiguous', false, 1, null),
              ('terminated', 'failure', 'expired', 'contiguous', false, 1, null),
              ('late', 'bypass', 'late', 'contiguous', false, 1, null)
              as standing (name, verdict, reason, algorithm, is_ready, begins_at, suspends)
      - input: ref('int_resequencer__late_message_delays')
        format: sql
        rows: |
          select 1L as sequence_hash, 1L as epoch, 1L as intake, place, 15L as late_by_ms from values (1L), (2L) as late (place)
    expect:
      format: csv
      rows: |
        name,reason,is_blocked,detail,late_by_ms
        predecessor,waiting_for_predecessor,true,,
        auto,baking,false,,
        auto_going_on,waiting_for_predecessor,true,,
        sorted,baking,false,,
        suspended,suspended,true,,
        not_yet,waiting_for_predecessor,true,,
        tick,baking,false,,
        whole,waiting_for_predecessor,true,,
        whole_tick,baking,false,,
        parked,parked,false,,
        released,,false,,
        rejected,invalid_key,false,no number,
        conflict,last_conflict,false,"the last number is 9, announced first",
        contradictory,last_conflict,false,is_last and sequence_total disagree about the last number,
        expired,expired,false,the sequence expired at 1970-01-01 00:00:01.000001 UTC,
        terminated,expired,false,the sequence was terminated at 1970-01-01 00:00:01.000001 UTC,
        late,late,false,,15
