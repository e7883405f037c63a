models:
  - name: int_resequencer__verdicts_with_state
    description: >
      One row per entry, with its verdict and the new state of its sequence. Entries that do not need the state skip the join: those
      that are not orderable, and most released or bypassed messages.
    columns:
      - name: state
        description: >
          The state of its sequence (row sequence_state). This column and all that follow are null for entries that skip the join.
      - name: ranges
        description: The skipped ranges of its sequence.
      - name: came_now
        description: Only with its feature. The skipped positions of its sequence that have arrived in this batch.
      - name: has_changed
        description: Whether its sequence has changed in this batch.
      - name: pending_count
        description: How many messages of its sequence are held.
      - name: waiting_count
        description: How many of them are ready, and wait for a heartbeat only.
      - name: begins_at
        description: The number at which its sequence begins. Null with start auto.
      - name: next_number
        description: The number expected next, as published.
      - name: last_text
        description: The last number or key of its sequence, as published.
      - name: threshold_value
        description: Only with its feature. The key of the threshold. Null if keys are integers.
      - name: last_value
        description: Only with its feature. The last key. Null if keys are integers.
      - name: is_descending
        description: Whether its sequence counts down.
      - name: step
        description: The distance between consecutive numbers.
      - name: start_number
        description: The number at which the sequences of its order group begin. Null with start auto.
      - name: ttl_us
        description: Only with its feature. How long a claim is remembered, in microseconds. Null without claims.

unit_tests:
  - name: int_resequencer__verdicts_with_state__beside_its_sequence
    model: int_resequencer__verdicts_with_state
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      Each entry joins its own epoch. An entry that is not orderable joins none. Neither does a released message, unless it writes
      the state of its sequence or has stand-ins. Key values appear only for keys that are not integers.
    given:
      - input: ref('int_resequencer__verdicts_with_gaps')
        format: sql
        rows: |
          select
              id, id <> 'beside' as is_orderable, 1L as sequence_hash, name as sequence_id, cast(epoch as bigint) as epoch, id = 'anchor' as writes_state,
              case when id = 'claim' then 'claim' else 'message' end as kind, case when id = 'claim' then null else verdict end as verdict,
              case when id = 'stood' then 1 else 0 end as stand_ins
          from values
              ('first', 'numbers', 1, 'pending'), ('second', 'numbers', 2, 'failure'), ('beside', 'numbers', 1, 'pending'), ('word', 'words', 1, 'pending'),
              ('anchor', 'numbers', 2, 'bypass'), ('stood', 'numbers', 2, 'released'), ('claim', 'numbers', 2, null),
              ('left', 'numbers', 2, 'released'), ('passed', 'numbers', 2, 'bypass')
              as verdicts (id, name, epoch, verdict)
      - input: ref('int_resequencer__sequence_states_with_gaps')
        format: sql
        rows: |
          select
              1L as sequence_hash, name as sequence_id, cast(epoch as bigint) as epoch, named_struct('threshold', epoch) as state, array(epoch) as ranges, array(cast(epoch as bigint)) as came_after_all,
              true as has_changed, 2 as pending_count, 1 as waiting_count, 1L as begins_at, 5L as next_number, '9' as last_text,
              name = 'words' as is_ranked, named_struct('key_value', 'c') as top, cast(null as string) as last_key_value, 'd' as before_last_key_value,
              false as is_descending, 1L as step, 1L as start_number, cast(null as bigint) as ttl_us
          from values ('numbers', 1), ('numbers', 2), ('words', 1) as states (name, epoch)
    expect:
      format: csv
      rows: |
        id,state,ranges,came_now,pending_count,waiting_count,next_number,last_text,threshold_value,last_value
        first,struct(1),array(1),array(1),2,1,5,9,,
        second,struct(2),array(2),array(2),2,1,5,9,,
        beside,,,,,,,,,
        word,struct(1),array(1),array(1),2,1,5,9,c,d
        anchor,struct(2),array(2),array(2),2,1,5,9,,
        stood,struct(2),array(2),array(2),2,1,5,9,,
        claim,struct(2),array(2),array(2),2,1,5,9,,
        left,,,,,,,,,
        passed,,,,,,,,,
