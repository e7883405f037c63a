models:
  - name: int_resequencer__link_gaps
    description: >
      The skipped ranges of linked messages. One row is a part that one message has covered since, or that is still missing.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: filled_by
        description: "The arrival moment of the first message that covers it. Null if it is still missing."
      - name: skipped
        description: "Its numbers, with the state and the times of the whole range."

unit_tests:
  - name: int_resequencer__link_gaps__first_cover_wins
    model: int_resequencer__link_gaps
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      An earlier run skipped 11 to 19, and has forgotten everything up to 5. The late spans 13 to 14, 14 to 15 and 5 to 6 arrive in this
      order.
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
              'linked' as algorithm, true as is_orderable, 'range' as kind, 1L as sequence_hash, 1L as epoch,
              struct(range_start, range_end, state, 1L as detected_us, 2L as blocking_us) as skipped
          from values (11L, 19L, 'skipped'), (0, 5, 'forgotten') as ranges (range_start, range_end, state)
      - input: ref('int_resequencer__links_taken')
        format: sql
        rows: |
          select
              1L as sequence_hash, 1L as epoch, first, first + 1 as position, 20L as below, true as is_behind, false as is_due,
              false as is_covered, null as skipped, null as ready_moment,
              nvl2(at, named_struct('us', bigint(at), 'ingest', 0L, 'arrived_us', 0L, 'intake', 0L, 'place', 0L), null) as arrival_moment
          from values (1, 13L), (2, 14), (3, 5) as messages (at, first)
    expect:
      rows:
        - {skipped: 'struct(0, 5, "forgotten", 1, 2)', filled_by: null}
        - {skipped: 'struct(11, 12, "skipped", 1, 2)', filled_by: null}
        - {skipped: 'struct(13, 13, "skipped", 1, 2)', filled_by: 'struct(1, 0, 0, 0, 0)'}
        - {skipped: 'struct(14, 14, "skipped", 1, 2)', filled_by: 'struct(1, 0, 0, 0, 0)'}
        - {skipped: 'struct(15, 15, "skipped", 1, 2)', filled_by: 'struct(2, 0, 0, 0, 0)'}
        - {skipped: 'struct(16, 19, "skipped", 1, 2)', filled_by: null}
