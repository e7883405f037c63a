models:
  - name: int_resequencer__entries_with_actions
    description: >
      One row per entry, plus entries for the actions of operators and senders. A number that will not arrive (skip, gap_fill)
      becomes an entry of kind fill. A reset becomes an entry of kind state. Actions before the first message of a sequence are
      excluded. The columns are those of int_resequencer__entries_unioned.
    columns:
      - name: kind
        description: Unchanged, or fill for a filled number, or state for a reset.
      - name: is_new
        description: Unchanged, or true for a number filled in this batch, or false for a reset.
      - name: number
        description: Unchanged, or the filled number.
      - name: arrival_moment
        description: Unchanged, or the moment of the action. A state without a moment is a carried one.
      - name: extras
        description: Rarely used fields (row extras). A fill has filled_by, and a reset has the initial state of the new epoch.

unit_tests:
  - name: int_resequencer__entries_with_actions__once_begun
    model: int_resequencer__entries_with_actions
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      carried: 3 is filled, a reset at 9 restarts at number 10, and a close adds nothing. new: the first message arrives at 5, so
      the action at 4 is too early, and the one at 6 counts. refused: a rejected message does not begin a sequence. closed_fill: a
      fill from an earlier run stays, because its sequence is carried.
    overrides:
      macros:
        current_batch:
          {number: 7, clock_us: 100, previous: 6, previous_clock_us: 50, arrivals_from: 3, arrivals_to: 4, inputs_from: 3, inputs_to: 4, begins_anew: true,
          is_idle: false, is_rebuild: false, has_closed: false}
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders}]
        resequencer__actions: {relation: actions}
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number
      - input: ref('int_resequencer__entries_unioned')
        format: sql
        rows: |
          select
              kind, at is not null as is_new, 'orders' as order_group, sequence_id, case when at is null then 1L end as epoch, cast(number as bigint) as number,
              cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as key_value,
              case when at is not null then named_struct('us', cast(at as bigint), 'ingest', 1L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', 1L) end as arrival_moment,
              outlet as rejection_outlet, cast(null as string) as rejected_as,
              cast(null as struct<message_id: string>) as message, cast(null as {% raw %}{{ row_type('extras') }}{% endraw %}) as extras
          from values
              ('carried', 'state', 2, null, null),
              ('carried', 'message', 4, 50, null),
              ('new', 'message', 1, 5, null),
              ('refused', 'message', 1, 3, 'failure'),
              ('closed_fill', 'state', 2, null, null),
              ('closed_fill', 'fill', 4, 40, null)
              as entries (sequence_id, kind, number, at, outlet)
      - input: ref('int_resequencer__skip_actions')
        format: sql
        rows: |
          select
              'orders' as order_group, sequence_id, cast(number as bigint) as number, 'skip' as filled_by,
              named_struct('us', cast(at as bigint), 'ingest', -9L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', 1L) as arrival_moment
          from values ('carried', 3, 1), ('new', 2, 4), ('new', 3, 6), ('refused', 2, 8), ('nothing_came', 1, 8) as filled (sequence_id, number, at)
      - input: ref('int_resequencer__close_and_reset_actions')
        format: sql
        rows: |
          select
              'orders' as order_group, sequence_id, action, cast(begins_at as bigint) as begins_at,
              named_struct('us', cast(at as bigint), 'ingest', -9L, 'arrived_us', cast(at as bigint), 'intake', 1L, 'place', 1L) as arrival_moment
          from values ('carried', 'reset', 10, 9), ('carried', 'close', null, 8), ('new', 'reset', 1, 5), ('refused', 'reset', 1, 9) as ends_and_resets (sequence_id, action, begins_at, at)
    expect:
      format: csv
      rows: |
        sequence_id,kind,is_new,epoch,number,arrival_moment
        carried,state,false,1,2,
        carried,message,true,,4,"struct(50, 1, 50, 1, 1)"
        carried,fill,true,,3,"struct(1, -9, 1, 1, 1)"
        carried,state,false,,,"struct(9, -9, 9, 1, 1)"
        new,message,true,,1,"struct(5, 1, 5, 1, 1)"
        new,fill,true,,3,"struct(6, -9, 6, 1, 1)"
        refused,message,true,,1,"struct(3, 1, 3, 1, 1)"
        closed_fill,state,false,1,2,
        closed_fill,fill,true,,4,"struct(40, 1, 40, 1, 1)"
