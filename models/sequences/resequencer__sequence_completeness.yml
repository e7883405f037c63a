anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__sequence_completeness
    description: >
      How complete each sequence is. One row is one sequence, or one epoch of a sequence that has restarted.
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
      - name: first_number
        data_type: bigint
        description: "The first number: the start. With start auto, the lowest number that is released or held."
      - name: last_number
        data_type: bigint
        description: Last number, once announced.
      - name: received_count
        data_type: bigint
        description: >
          Messages received, including duplicates: released_count + duplicate_count + late_count + refused_count + pending_count. It
          excludes messages later than the clock, and those that cannot be ordered (for example, without a key).
      - name: released_count
        data_type: bigint
        description: Messages released.
      - name: duplicate_count
        data_type: bigint
        description: Messages that were duplicates.
      - name: late_count
        data_type: bigint
        description: Messages that arrived after their number was given up.
      - name: refused_count
        data_type: bigint
        description: >
          Messages that failed, or that were bypassed for a reason other than late or duplicate.
      - name: pending_count
        data_type: bigint
        description: Messages held. The newest epoch also counts restart candidates, which belong to no epoch yet.
      - name: missing_count
        data_type: decimal(20,0)
        description: >
          How many numbers are missing between the first and the last number, including skipped ones. If the last is unknown, the
          highest received is used. Null for keys that only have an order, and with previous.
      - name: completeness
        data_type: double
        description: The share of the numbers in that range that were received, from 0 to 1.
      - name: is_complete
        data_type: boolean
        description: The last number is known and nothing is missing.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: epoch
        data_type: bigint
        description: "{{ doc('resequencer__epoch') }}"
