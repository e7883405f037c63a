models:
  - name: int_resequencer__verdicts_forced
    description: >
      One row per entry, with the verdict and the reason that a feature gives it.
    columns:
      - name: forced_verdict
        description: The verdict, or null.
      - name: forced_reason
        description: The reason, or null.
      - name: was_gap_filled
        description: Whether it is the first message of a number that an operator had given up.

unit_tests:
  - name: int_resequencer__verdicts_forced__each_reason
    model: int_resequencer__verdicts_forced
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: Each row is message 7 with the listed facts.
    given:
      - input: ref('int_resequencer__entries_release_times')
        format: sql
        rows: |
          select
              name, algorithm, overflow, ended_by, rejected_as, null as forced_verdict, null as forced_reason, 7 as position,
              if(facts like '%passed%', 8, 6) as threshold, name <> 'candidate' as is_orderable, true as is_first_real_copy,
              facts like '%late%' as is_late, facts like '%queued%' as is_accepted, facts like '%queued%' as is_queued,
              facts like '%ready%' as is_ready, facts like '%released%' as is_released, facts like '%given up%' as is_given_up,
              name = 'after_end' as comes_after_end, facts like '%claimed%' as is_claimed, facts like '%overtaken%' as is_overtaken,
              60 as claimed_at, named_struct('known_at', 55) as last, if(name = 'replaced', 70, null) as replaced_at,
              if(name = 'awaiting', 'awaiting_acknowledgement', null) as delivery_block_reason,
              if(name = 'filled', named_struct('position', 7, 'kind', 'fill'), null) as previous_accepted,
              named_struct('ready_moment', if(facts like '%overtaken%', 1, null), 'link', named_struct('reason', string(null))) as extras
          from values
              ('plain', 'queued ready released', 'contiguous', null, null, null),
              ('released_overflow', 'queued ready released', 'contiguous', 'release', null, null),
              ('awaiting', 'queued ready', 'contiguous', null, null, null),
              ('session', 'queued', 'sessions', null, null, null),
              ('candidate', '', 'contiguous', null, null, 'awaiting_confirmation'),
              ('dropped', '', 'contiguous', null, null, 'dropped'),
              ('expired', 'queued given up', 'contiguous', null, 'expiration', null),
              ('completed', 'queued given up', 'contiguous', null, 'completion', null),
              ('after_end', 'queued', 'contiguous', null, 'expiration', null),
              ('overflow', '', 'contiguous', 'bypass', null, null),
              ('replaced', '', 'contiguous', null, null, null),
              ('claimed', 'claimed', 'sorted', null, null, null),
              ('overtaken_first', 'claimed overtaken', 'sorted', null, null, null),
              ('late_key', 'late', 'sorted', null, null, null),
              ('passed_key', 'passed', 'sorted', null, null, null),
              ('filled', '', 'contiguous', null, null, null)
              as entries (name, facts, algorithm, overflow, ended_by, rejected_as)
    expect:
      format: csv
      rows: |
        name,forced_verdict,forced_reason
        plain,,
        released_overflow,,overflow
        awaiting,,awaiting_acknowledgement
        session,,session_open
        candidate,pending,awaiting_confirmation
        dropped,failure,
        expired,failure,expired
        completed,bypass,after_last
        after_end,bypass,after_last
        overflow,,overflow
        replaced,,replaced
        claimed,,claimed
        overtaken_first,,
        late_key,,late
        passed_key,,late
        filled,,late
