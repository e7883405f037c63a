models:
  - name: int_resequencer__late_message_delays
    description: >
      One row per late message, with its delay. late_by_ms is its effective arrival minus the first release of the highest number
      released by then. Only the sequences that have a late message in this batch are sorted.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: intake
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        description: >-
          {{ doc('resequencer__place__in_intake') }}
          Intake and place identify the message, except that identical rows of a source table share them.
      - name: late_by_ms
        description: The delay in milliseconds. Null if a held sequence had released nothing yet. A filled number has no row.

unit_tests:
  - name: int_resequencer__late_message_delays__by_how_much
    model: int_resequencer__late_message_delays
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in milliseconds. highest: 5 is released at 10, 9 at 20 and 12 at 30, so a message at 25 is late by 5. equal: one 5
      is released at 10 and another at 20, and the first counts. threshold: an earlier run released 7 at 4. claims: a claim at 8 is
      also a threshold. filled: it has no delay. whole: a held sequence is released at 10. unfinished: a held sequence has
      released nothing. by_itself: the last flag of the late message releases the sequence just before it. behind_last: the held
      message turns out to be above the last number. on_time: no message is late, so there are no rows. twice: two identical table
      rows give one row.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: null
    given:
      - input: ref('int_resequencer__verdicts_with_gaps')
        format: sql
        rows: |
          select
              true as is_orderable, 1L as sequence_hash, name as sequence_id, 1L as epoch, kind, reason, case when reason = 'late' then 'bypass' when name = 'behind_last' then 'bypass' when kind = 'message' then 'released' end as verdict,
              'contiguous' as algorithm, cast(position as bigint) as position,
              named_struct('us', cast(at * 1000 as bigint), 'intake', name, 'place', position) as arrival_moment,
              named_struct('us', cast(leaves * 1000 as bigint), 'intake', name, 'place', position) as release_moment, name in ('whole', 'unfinished') as holds_whole, leaves is not null or name = 'unfinished' as is_ready,
              leaves is not null and name <> 'whole' as is_released, name = 'filled' and reason is not null as was_gap_filled,
              named_struct('state', case when kind = 'state' then named_struct('threshold_released_us', 4000L, 'left_threshold', cast(null as bigint)) end) as extras
          from values
              ('highest', 'message', null, 5, 1, 10),
              ('highest', 'message', null, 9, 1, 20),
              ('highest', 'message', null, 12, 1, 30),
              ('highest', 'message', 'late', 3, 25, null),
              ('equal', 'message', null, 5, 1, 10),
              ('equal', 'message', null, 5, 1, 20),
              ('equal', 'message', 'late', 3, 25, null),
              ('threshold', 'state', null, 7, null, null),
              ('threshold', 'message', 'late', 3, 25, null),
              ('claims', 'message', null, 5, 1, 10),
              ('claims', 'claim', null, 6, 8, null),
              ('claims', 'message', 'late', 3, 25, null),
              ('filled', 'message', null, 5, 1, 10),
              ('filled', 'message', 'late', 4, 25, null),
              ('whole', 'state', null, 7, null, null),
              ('whole', 'message', null, 9, 1, 10),
              ('whole', 'message', 'late', 4, 25, null),
              ('unfinished', 'message', null, 9, 1, null),
              ('unfinished', 'message', 'late', 4, 25, null),
              ('by_itself', 'message', null, 9, 25, 25),
              ('behind_last', 'message', null, 9, 1, 10),
              ('behind_last', 'message', 'late', 4, 25, null),
              ('by_itself', 'message', 'late', 9, 25, null),
              ('on_time', 'message', null, 5, 1, 10),
              ('twice', 'message', null, 5, 1, 10),
              ('twice', 'message', 'late', 3, 25, null),
              ('twice', 'message', 'late', 3, 25, null)
              as verdicts (name, kind, reason, position, at, leaves)
    expect:
      format: csv
      rows: |
        intake,place,late_by_ms
        highest,3,5
        equal,3,15
        threshold,3,21
        claims,3,17
        whole,4,15
        unfinished,4,
        by_itself,9,0
        behind_last,4,
        twice,3,15
