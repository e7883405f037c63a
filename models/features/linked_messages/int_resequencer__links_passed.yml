models:
  - name: int_resequencer__links_passed
    description: >
      One row per new or held linked message (span_to, previous), with the moment at which the threshold passes it.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: arrival_moment
        description: "When it arrived."
      - name: passed_at
        description: "When the threshold reaches its position. Null if only another message can cause that."
      - name: copy_reason
        description: "With previous, why a later copy of a key is bypassed while the first is held."
      - name: forgotten_to
        description: "The highest number whose skipped ranges are no longer stored."

unit_tests:
  - name: int_resequencer__links_passed__bridges
    model: int_resequencer__links_passed
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Each epoch is a case, and starts at 1. Epoch 1: 3 to 4 waits for 1 to 2. Epoch 2: 2 to 5 overlaps both other spans. Epoch 3: the
      sequence restarts at 20, which is the deadline of 4 to 6, and 2 comes later. Epoch 4: 4 is above the last number. Epoch 5: 14
      names no predecessor, so it also releases 12. The second copy of 12 has no effect.
      The identical row in epoch 1 is left out.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: linked, span_to: "##to##"}]
    given:
      - input: ref('int_resequencer__entries_bounds_checked')
        format: sql
        rows: |
          select
              'linked' as algorithm, true as is_orderable, true as is_eligible, 'message' as kind, 1L as sequence_hash, 1L as start_position,
              epoch, position, true as is_new, bigint(null) as deadline_us, named_struct('body_hash', bigint(at)) as message,
              nvl2(at, named_struct('us', bigint(at), 'ingest', 0L, 'arrived_us', 0L, 'intake', 0L, 'place', 0L), null) as arrival_moment,
              named_struct('state', '', 'range_end', 0L) as skipped,
              if(epoch = 4, named_struct(
                  'position', 3L, 'known_at', named_struct('us', 2L, 'ingest', 0L, 'arrived_us', 0L, 'intake', 0L, 'place', 0L)
              ), null) as last,
              named_struct(
                  'ready_moment', null, 'state', named_struct('threshold_released_us', 0L),
                  'closes_at', nvl2(closes, named_struct('us', bigint(closes), 'ingest', 0L, 'arrived_us', 0L, 'intake', 0L, 'place', 0L), null),
                  'link', named_struct('linked_by', if(epoch = 5, 'previous', 'span_to'), 'first', first, 'needs', needs)
              ) as extras
          from values
              (1L, 1, 3L, 4L, 2L, null), (1, 2, 1, 2, null, null), (1, 2, 1, 2, null, null),
              (2, 1, 3, 3, 2, null), (2, 2, 2, 5, 1, null), (2, 3, 1, 2, null, null),
              (3, 10, 4, 6, 3, 20), (3, 21, 2, 2, 1, null),
              (4, 1, 4, 4, 3, null), (4, 2, 1, 3, null, null),
              (5, 1, 12, 12, 11, null), (5, 2, 12, 12, null, null), (5, 3, 14, 14, null, null)
              as entries (epoch, at, first, position, needs, closes)
    expect:
      rows:
        - {epoch: 1, position: 4, passed_at: 'struct(2, 0, 0, 0, 0)', copy_reason: null}
        - {epoch: 1, position: 2, passed_at: 'struct(2, 0, 0, 0, 0)', copy_reason: null}
        - {epoch: 2, position: 3, passed_at: 'struct(3, 0, 0, 0, 0)', copy_reason: null}
        - {epoch: 2, position: 5, passed_at: 'struct(3, 0, 0, 0, 0)', copy_reason: null}
        - {epoch: 2, position: 2, passed_at: 'struct(3, 0, 0, 0, 0)', copy_reason: null}
        - {epoch: 3, position: 6, passed_at: 'struct(20, 0, 0, 0, 0)', copy_reason: null}
        - {epoch: 3, position: 2, passed_at: 'struct(20, 0, 0, 0, 0)', copy_reason: null}
        - {epoch: 4, position: 4, passed_at: null, copy_reason: null}
        - {epoch: 4, position: 3, passed_at: 'struct(2, 0, 0, 0, 0)', copy_reason: null}
        - {epoch: 5, position: 12, passed_at: 'struct(3, 0, 0, 0, 0)', copy_reason: null}
        - {epoch: 5, position: 12, passed_at: 'struct(3, 0, 0, 0, 0)', copy_reason: conflicting_duplicate}
        - {epoch: 5, position: 14, passed_at: 'struct(3, 0, 0, 0, 0)', copy_reason: null}
