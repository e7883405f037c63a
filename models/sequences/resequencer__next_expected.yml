anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__next_expected
    description: >
      The progress of each sequence. One row is one sequence.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id]
          config: *unless_lean
    columns:
      - name: ruleset
        data_type: string
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        data_type: string
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: next_expected
        data_type: bigint
        description: >
          The number that is expected next. Null with start auto before the first release, for keys that only have an order, and if
          the number would exceed 64 bits.
      - name: highest_released
        data_type: bigint
        description: The highest released number. No message at or below it is still waiting for release.
      - name: highest_received
        data_type: bigint
        description: The highest number received.
      - name: pending_count
        data_type: bigint
        description: >
          How many messages are held, including restart candidates. It matches resequencer__pending, except that messages later than
          the clock are not counted.
      - name: last_number
        data_type: bigint
        description: Last number of the sequence, once a last flag or a total announced it.
      - name: status
        data_type: string
        description: open, suspended or closed. A sequence is suspended if a gap or a failed delivery waits for a decision.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [open, suspended, closed]
              config: *unless_lean
      - name: updated_at
        data_type: timestamp
        description: Latest arrival or release of the sequence (event time, UTC).
      - name: epoch
        data_type: bigint
        description: "{{ doc('resequencer__epoch') }} Only the newest epoch is shown."
