anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__acknowledgeable
    description: >
      Messages that the source may delete. One row is one message. It appears when it has a final verdict, or as soon as it is held
      if its ruleset has acknowledge: on_hold. A message that is later than the clock does not appear yet.
    access: public
    config:
      meta: {key_tested_by: resequencer__ledger}
      contract: {enforced: true}
    columns:
      - name: ruleset
        data_type: string
        description: "{{ doc('resequencer__ruleset__of_message') }} Null if the message was rejected before matching."
      - name: sequence_id
        data_type: string
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: message_id
        data_type: string
        description: "{{ doc('resequencer__message_id') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: sequence_number
        data_type: bigint
        description: "{{ doc('resequencer__sequence_number__of_message') }}"
      - name: sort_key
        data_type: string
        description: "{{ doc('resequencer__sort_key') }}"
      - name: arrived_at
        data_type: timestamp
        description: "{{ doc('resequencer__arrived_at') }}"
      - name: acknowledgeable_at
        data_type: timestamp
        description: >
          When the message could first be acknowledged (event time, UTC). With acknowledge: on_hold this is the effective arrival.
          With on_exit it is released_at, bypassed_at or failed_at. Null if the message has no arrival time: acknowledge it at once.
