models:
  - name: int_resequencer__closed_sequences_reloaded
    description: >
      One row per state or skipped range of a closed sequence that this batch needs. A sequence is needed if it has a new or held
      message, a claim, an outcome or an action. Only the newest state of its newest epoch is read, and none if a newer epoch is
      open. The model has the columns of the ledger. It is empty until a sequence has closed.
    columns:
      - name: disposition
        description: Always closed.
      - name: epoch
        description: "{{ doc('resequencer__epoch') }} This is the newest epoch."
      - name: head
        description: The state of its sequence (row sequence_state). Null for ranges.
      - name: gap
        description: A skipped range (row skipped_range). Null for states.

unit_tests:
  - name: int_resequencer__closed_sequences_reloaded__closed_sequences
    model: int_resequencer__closed_sequences_reloaded
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features', false) and var('resequencer__subscriptions', none) is none }}"}
    description: >
      Messages arrive for a, b and c. A message is held in d, an action names f, and a tracked message of g is delivered. e has only
      a faulty action, and the outcome for h is of an untracked message, so neither is reloaded. a: state and range. b: the newer of
      two epochs. c: its epoch 2 is open.
    overrides:
      macros:
        current_batch:
          {number: 7, clock_us: 100, previous: 6, previous_clock_us: 50, arrivals_from: 3, arrivals_to: 4, inputs_from: null, inputs_to: null, begins_anew: false,
          is_idle: false, is_rebuild: false, has_closed: true}
        ledger_relation: >
          (
              select disposition, 'orders' as order_group, sequence_id, what, cast(epoch as bigint) as epoch, cast(batch_id as bigint) as batch_id, cast(batch_group as bigint) as batch_group,
                  named_struct('message_id', concat('m_', sequence_id)) as attempt
              from values
                  ('closed', 'a', 'state', 1, 5, 6), ('closed', 'a', 'range', 1, 5, 6), ('closed', 'b', 'state', 1, 3, 6), ('closed', 'b', 'state', 2, 4, 6),
                  ('closed', 'c', 'state', 1, 3, 6), ('head', 'c', 'state', 2, 6, 6), ('closed', 'd', 'state', 1, 3, 6), ('pending', 'd', 'message', 1, 6, 6),
                  ('closed', 'e', 'state', 1, 3, 6), ('pending', 'e', 'message', 1, 5, 5),
                  ('closed', 'f', 'state', 1, 3, 6), ('closed', 'g', 'state', 1, 3, 6), ('flight', 'g', 'message', 1, 6, 6),
                  ('closed', 'h', 'state', 1, 3, 6), ('flight', 'h', 'message', 1, 5, 5)
                  as ledger (disposition, sequence_id, what, epoch, batch_id, batch_group)
          )
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number, 6L as previous
      - input: ref('int_resequencer__new_messages')
        format: sql
        rows: |
          select 'orders' as order_group, sequence_id
          from values ('a'), ('a'), ('b'), ('c') as arriving (sequence_id)
      - input: ref('int_resequencer__outcomes_and_actions')
        format: sql
        rows: |
          select
              kind, 'orders' as order_group, sequence_id, named_struct('message_id', message_id) as record,
              case when is_faulty then named_struct('reason', 'unknown_action', 'detail', 'x') end as fault
          from values ('action', 'f', null, false), ('action', 'e', null, true), ('delivery', null, 'm_g', false), ('delivery', null, 'm_h', false)
              as reported (kind, sequence_id, message_id, is_faulty)
    expect:
      format: csv
      rows: |
        disposition,sequence_id,what,epoch
        closed,a,state,1
        closed,a,range,1
        closed,b,state,2
        closed,d,state,1
        closed,f,state,1
        closed,g,state,1
