models:
  - name: int_resequencer__restarts_applied
    description: >
      One row per entry, with the results of int_resequencer__restarts_folded: its epoch, its unwrapped number, its effective
      arrival, and when a sender restart ends its epoch. Entries of other sequences are unchanged.
    columns:
      - name: epoch
        description: >-
          {{ doc('resequencer__epoch') }}
          Null for sequences that do not track restarts. An unconfirmed restart candidate gets a number above all epochs.
      - name: arrival_moment
        description: The moment at which it counts as having arrived. original_arrival keeps the moment of its actual arrival.
      - name: opening
        description: The epoch that it opens, or null.
      - name: compared_with
        description: >
          For the newest epoch of a sequence with restart or max_gap, the position that numbers are compared with after this batch.
          Otherwise null.
      - name: ends_at
        description: When a sender restart ends its epoch, or null.

unit_tests:
  - name: int_resequencer__restarts_applied__counts
    model: int_resequencer__restarts_applied
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      again: the candidate from time 2 is confirmed at 5. It opens epoch 3, which ends epoch 2. waits: not confirmed yet. others:
      does not track restarts.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: restarts, restart: {forward: 5}}]
    given:
      - input: ref('int_resequencer__order_groups')
        format: sql
        rows: |
          select order_group, order_group = 'restarts' as follows, order_group = 'restarts' as restarts, cast(null as bigint) as max_gap, false as holds_whole, cast(null as bigint) as within_us, 1L as step, 1L as start_number, cast(null as bigint) as wrap_at
          from values ('restarts'), ('others') as order_groups (order_group)
      - input: ref('int_resequencer__restarts_folded')
        format: sql
        rows: |
          select 1L as sequence_hash, name as sequence_id, 2L as newest_epoch, cast(found as struct<
              openings: array<struct<opened_at: {% raw %}{{ row_type('moment') }}{% endraw %}, begins_at: bigint, opened_by: string>>,
              placed: array<struct<arrival_moment: {% raw %}{{ row_type('moment') }}{% endraw %}, moved_to: {% raw %}{{ row_type('moment') }}{% endraw %}, number: bigint, rejected_as: string>>, reference: bigint, declarations: array<string>
          >) as found
          from values
              ('again', struct(array(struct(struct(5, 1, 5, 1, 49), 9, 'restart')), array(struct(struct(2, 1, 2, 1, 20), struct(5, 1, 5, 1, 49), 9, null)), 10, null)),
              ('waits', struct(slice(array(struct(struct(5, 1, 5, 1, 49), 9, 'restart')), 1, 0), array(struct(struct(2, 1, 2, 1, 20), struct(2, 1, 2, 1, 20), 9, 'awaiting_confirmation')), 1, null))
              as restarts (name, found)
      - input: ref('int_resequencer__entries_positioned')
        format: sql
        rows: |
          select
              false as is_doubtful,
              'message' as kind, true as is_orderable, 1L as sequence_hash, name as sequence_id, case name when 'others' then name else 'restarts' end as order_group, cast(epoch as bigint) as epoch,
              cast(position as bigint) as position, cast(position as bigint) as sequence_number, cast(at + 10 as bigint) as deadline_us, cast(null as string) as rejected_as,
              named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(10 * at as bigint)) as arrival_moment
          from values
              ('again', 2, 3, 1), ('again', null, 9, 2), ('again', null, 10, 5), ('waits', null, 9, 2), ('others', null, 1, 1)
              as entries (name, epoch, position, at)
    expect:
      format: dict
      rows:
        - {sequence_id: again, position: 3, epoch: 2, is_orderable: true, rejected_as: null, deadline_us: 11, ends_at: 'struct(5, 1, 5, 1, 49)', compared_with: null}
        - {sequence_id: again, position: 9, epoch: 3, is_orderable: true, rejected_as: null, deadline_us: 15, ends_at: null, compared_with: 'struct(10, null)'}
        - {sequence_id: again, position: 10, epoch: 3, is_orderable: true, rejected_as: null, deadline_us: 15, ends_at: null, compared_with: 'struct(10, null)'}
        - {sequence_id: waits, position: 9, epoch: 4611686018427387904, is_orderable: false, rejected_as: awaiting_confirmation, deadline_us: 12, ends_at: null, compared_with: null}
        - {sequence_id: others, position: 1, epoch: null, is_orderable: true, rejected_as: null, deadline_us: 11, ends_at: null, compared_with: null}
