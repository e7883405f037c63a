models:
  - name: int_resequencer__resend_targets
    description: >
      Messages that must be resent but are no longer tracked. One row is one message that an earlier run released and settled, and
      that a resend names.
    columns:
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: intake
        description: "{{ doc('resequencer__intake__of_message') }}"
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: message_id
        description: "{{ doc('resequencer__message_id') }}"
      - name: ruleset
        description: "{{ doc('resequencer__ruleset__of_message') }}"
      - name: number
        description: "The number of its message, as published."
      - name: epoch
        description: "{{ doc('resequencer__epoch') }} This is the epoch of the resent message."
      - name: course
        description: "Its delivery state (row course): settled, with the number of attempts so far."

unit_tests:
  - name: int_resequencer__resend_targets__looked_up
    model: int_resequencer__resend_targets
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      2 to 4 are resent. 2 was sent and has one outcome. 3 was given up after two attempts. 4 is still tracked, so it is excluded. 5
      is not named, 6 is named by an action later than the clock, and 1 by a faulty action. 2 of another sequence is not named, and
      stand-ins are excluded. Rows of batch 7 and later are ignored: a second attempt for 2, and a message of d.
    overrides:
      macros:
        current_batch:
          {number: 7, clock_us: 100, previous: 6, previous_clock_us: 50, arrivals_from: 3, arrivals_to: 4, inputs_from: 3, inputs_to: 4, begins_anew: false,
          is_idle: false, is_rebuild: false, has_closed: false}
        ledger_relation: >
          (
              select
                  disposition, 'orders' as order_group, sequence_id, 1L as intake, cast(number as bigint) as place, concat('m', number) as message_id, 'r' as ruleset,
                  cast(number as bigint) as sequence_number, 1L as epoch, case when disposition = 'released' then cast(number + 10 as bigint) end as release_position,
                  coalesce(number = 7, false) as is_stand_in, cast(batch_group as bigint) as batch_group, cast(batch_group as bigint) as batch_id,
                  case when attempt is not null then named_struct(
                      'attempt', cast(attempt as bigint), 'input', named_struct('outcome', 'failed', 'at', '1970-01-01T00:00:01Z', 'attempt', cast(null as string))
                  ) end as attempt
              from values
                  ('released', 'a', 1, null, 3), ('released', 'a', 2, null, 3), ('attempt', 'a', 2, 1, 4), ('released', 'a', 3, null, 3), ('attempt', 'a', 3, 1, 4),
                  ('attempt', 'a', 3, 2, 5), ('dead_letter', 'a', 3, 2, 5), ('released', 'a', 4, null, 3), ('flight', 'a', 4, 1, 6), ('released', 'a', 5, null, 3),
                  ('released', 'a', 6, null, 3), ('released', 'b', 2, null, 3), ('attempt', 'a', 2, 2, 7), ('released', 'd', 1, null, 7), ('pending', 'c', 2, null, 6), ('released', 'c', 7, null, 3)
                  as ledger (disposition, sequence_id, number, attempt, batch_group)
          )
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders}]
        resequencer__deliveries: {relation: deliveries}
        resequencer__actions: {relation: actions}
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number, 6L as previous
      - input: ref('int_resequencer__outcomes_and_actions')
        format: sql
        rows: |
          select
              'action' as kind, 'orders' as order_group, sequence_id, named_struct('action', action, 'from_number', from_number, 'to_number', to_number) as record,
              coalesce(why = 'later', false) as is_later, case when why = 'faulty' then named_struct('reason', 'r', 'detail', 'd') end as fault
          from values
              ('a', 'resend', '2', '4', null), ('a', 'resend', '6', null, 'later'), ('a', 'resend', '1', null, 'faulty'), ('a', 'skip', '5', null, null),
              ('c', 'resend', '1', '9', null), ('d', 'resend', '1', null, null)
              as reported (sequence_id, action, from_number, to_number, why)
    expect:
      format: csv
      rows: |
        sequence_id,place,message_id,number,epoch,course
        a,2,m2,2,1,"struct(12, 1, struct(-9223372036854775808, -9223372036854775808, -9223372036854775808, 1, 2), false, true, struct(-9223372036854775808, -9223372036854775808, -9223372036854775808, 1, 2), false, null, false, null, null, null, array(), array(""failed 1000000""), struct(1, false, true, false))"
        a,3,m3,3,1,"struct(13, 2, struct(-9223372036854775808, -9223372036854775808, -9223372036854775808, 1, 3), false, true, struct(-9223372036854775808, -9223372036854775808, -9223372036854775808, 1, 3), false, null, true, null, null, null, array(), array(""failed 1000000""), struct(2, false, true, false))"
