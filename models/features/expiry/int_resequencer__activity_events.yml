models:
  - name: int_resequencer__activity_events
    description: >
      The outcomes and actions of sequences that can expire (expire_after), for the folds that find epochs. One row is one sequence.
      The model is empty if there are none.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: events
        description: >
          Each outcome or action with its moment (arrival_moment), in the event format of int_resequencer__reopen_events. action is
          failing (an outcome that leaves its message unsettled), settled, or asked (an operator action). subject is the intake and
          place of the message, as text.
      - name: failing
        description: "Messages of earlier runs whose failure is not settled: intake and place, as text."

unit_tests:
  - name: int_resequencer__activity_events__failures_and_actions
    model: int_resequencer__activity_events
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Message 1 fails, and operators give two actions. 3 failed in an earlier run, and 4 did not. 5 failed too, but its sequence has
      ended since. An action later than the clock is excluded.
    given:
      - input: ref('int_resequencer__outcome_activity_folded')
        format: sql
        rows: |
          select
              xxhash64('waits', 's') as sequence_hash, named_struct('us', 11L, 'ingest', 1L, 'arrived_us', 11L, 'intake', 1L, 'place', 11L) as moment, 'failing' as action, '1 1' as subject
      - input: ref('int_resequencer__outcomes_and_actions_matched')
        format: sql
        rows: |
          select
              kind, xxhash64('waits', 's') as sequence_hash, named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', cast(at as bigint)) as moment,
              cast(null as string) as reason, at = 98 as is_later
          from values ('action', 17), ('action', 18), ('delivery', 19), ('action', 98) as reports (kind, at)
      - input: ref('int_resequencer__carried_forward')
        format: sql
        rows: |
          select
              'course' as disposition, 'waits' as order_group, 's' as sequence_id,
              named_struct(
                  'intake', 1L, 'place', cast(number as bigint),
                  'course', named_struct('heard', named_struct('is_failing', number <> 4), 'ended', case when number = 5 then {% raw %}{{ moment_of_timer('9L') }}{% endraw %} end)
              ) as attempt
          from values (3), (4), (5) as known (number)
    expect:
      format: sql
      rows: |
        select xxhash64('waits', 's') as sequence_hash, cast(array(struct(struct(11L, 1L, 11L, 1L, 11L), 'failing', null, null, null, true, true, null, '1 1'), struct(struct(17L, 1L, 17L, 1L, 17L), 'asked', null, null, null, true, true, null, null), struct(struct(18L, 1L, 18L, 1L, 18L), 'asked', null, null, null, true, true, null, null)) as array<struct<arrival_moment: struct<us: bigint, ingest: bigint, arrived_us: bigint, intake: bigint, place: bigint>, action: string, position: bigint, deadline_us: bigint, announced_last: bigint, is_refused: boolean, is_beyond: boolean, to_position: bigint, subject: string>>) as events, array('1 3') as failing
