version: 2

models:
  - name: resequencer__sequence_completeness
    description: >
      How complete each sequence is. One row is one sequence; of one that started again, one epoch of it.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, epoch]
    columns:
      - name: ruleset
        data_type: string
        description: Ruleset, or the order_group it shares with others.
      - name: sequence_id
        data_type: string
        description: Group the messages are ordered in.
      - name: first_number
        data_type: bigint
        description: 'First number: the start; with start auto the lowest that was or is to be released.'
      - name: last_number
        data_type: bigint
        description: Last number, once announced.
      - name: received_count
        data_type: bigint
        description: >
          Messages received, repeats included: released_count + duplicate_count + late_count + refused_count + pending_count. What is later than the clock,
          or could not be ordered at all (no key, say), is not in it.
      - name: released_count
        data_type: bigint
        description: Messages released.
      - name: duplicate_count
        data_type: bigint
        description: Repeats.
      - name: late_count
        data_type: bigint
        description: Messages that arrived after their number was given up.
      - name: refused_count
        data_type: bigint
        description: >
          Messages that came to nothing for another reason: in bypass, but neither as late nor as a duplicate, or in failure.
      - name: pending_count
        data_type: bigint
        description: Messages held; at the newest epoch also those that may be a new beginning (restart) and stand in none yet.
      - name: missing_count
        data_type: decimal(20,0)
        description: Numbers that have not come between the first and the last number, or the highest received where the last is unknown; skipped ones count. Null where only the order of keys is known, and with previous, where keys have holes.
      - name: completeness
        data_type: double
        description: Distinct numbers received / numbers in that range, 0 to 1.
      - name: is_complete
        data_type: boolean
        description: The last number is known and nothing is missing.
        data_tests:
          - not_null
      - name: epoch
        data_type: bigint
        description: 1; one more each time the sequence started again (reopen, reset).
