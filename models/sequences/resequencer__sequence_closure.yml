anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__sequence_closure
    description: >
      Sequences that have ended. One row is one sequence, or one epoch of a sequence that has restarted.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, epoch]
          config: *unless_lean
    columns:
      - name: ruleset
        data_type: string
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        data_type: string
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: closed_at
        data_type: timestamp
        description: When it ended (event time, UTC).
        data_tests:
          - not_null: {config: *unless_lean}
      - name: closed_by
        data_type: string
        description: >
          completion: the last number was released (and settled, if deliveries are acknowledged), or an operator closed the
          sequence. exception: it was terminated. expiration: it was inactive for expire_after. restart: its sender restarted.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [completion, exception, expiration, restart]
              config: *unless_lean
      - name: last_number
        data_type: bigint
        description: >
          The last number. For key_type time it is microseconds since 1970. Null if it is unknown, or if the key is a double,
          decimal or string.
      - name: epoch
        data_type: bigint
        description: "{{ doc('resequencer__epoch') }}"
