models:
  - name: int_resequencer__links_taken
    description: >
      One row per new or held linked message, with its ready time and the numbers that are skipped below it.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: is_behind
        description: "Whether the threshold had passed it before it arrived."
      - name: is_covered
        description: "Whether it was held, but the messages before it cover all its numbers."
      - name: is_due
        description: "Whether the threshold takes it by the clock."
      - name: below
        description: "The threshold just before it is taken."
      - name: ready_moment
        description: "When it is ready. This can be after the clock."
      - name: skipped
        description: "The range that is skipped for it, or null."

unit_tests:
  - name: int_resequencer__links_taken__in_turn
    model: int_resequencer__links_taken
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The threshold is 0 since time 4. At 20 it takes 4 to 6, which covers 5. The gap below them has shown since 5 arrived at 3. 2 comes
      too late, and the deadline of 9 is after the clock.
      8 was held by an earlier run, so it is taken although that deadline precedes its arrival.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: linked, span_to: "##to##"}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 25L as clock_us
      - input: ref('int_resequencer__links_passed')
        format: sql
        rows: |
          select
              1L as sequence_hash, 1L as epoch, first, position, first - 1 as needs, string(null) as copy_reason, 0L as threshold,
              4L as threshold_us, bigint(null) as forgotten_to, true as is_within_last, first <> 8 as is_new,
              cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}) as last_known_at,
              nvl2(at, named_struct('us', bigint(at), 'ingest', 0L, 'arrived_us', 0L, 'intake', 0L, 'place', 0L), null) as arrival_moment,
              nvl2(passed, named_struct('us', bigint(passed), 'ingest', 0L, 'arrived_us', 0L, 'intake', 0L, 'place', 0L), null) as passed_at
          from values (3, 5L, 5L, 20), (10, 4, 6, 20), (21, 2, 2, 20), (22, 9, 9, 32), (33, 8, 8, 32) as messages (at, first, position, passed)
    expect:
      rows:
        - {first: 5, is_behind: false, is_covered: true, is_due: true, ready_moment: null, skipped: null}
        - {first: 4, is_behind: false, is_covered: false, is_due: true, ready_moment: 'struct(20, 0, 0, 0, 0)', skipped: 'struct(1, 3, "skipped", 3, 4)'}
        - {first: 2, is_behind: true, is_covered: false, is_due: false, ready_moment: null, skipped: null}
        - {first: 9, is_behind: false, is_covered: false, is_due: false, ready_moment: 'struct(32, 0, 0, 0, 0)', skipped: null}
        - {first: 8, is_behind: false, is_covered: false, is_due: false, ready_moment: 'struct(32, 0, 0, 0, 0)', skipped: 'struct(7, 7, "skipped", 22, 22)'}
