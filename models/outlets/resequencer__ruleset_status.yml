anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__ruleset_status
    description: >
      The held messages of each ruleset, as of the newest batch. One row is one ruleset. The row nohit represents unmatched
      messages, which are never held. Messages later than the clock do not count as held.
    access: public
    config:
      contract: {enforced: true}
    columns:
      - name: ruleset
        data_type: string
        description: Name of the ruleset, or nohit.
        data_tests:
          - not_null: {config: *unless_lean}
          - unique: {config: *unless_lean}
      - name: pending_count
        data_type: bigint
        description: Messages held.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: oldest_held_at
        data_type: timestamp
        description: The effective arrival of the oldest held message (UTC). Null if none is held.
      - name: summary
        data_type: string
        description: >
          The ten oldest held messages, oldest first, as JSON: [{"message_id": …, "properties": {…}}]. It shows the properties that
          the ruleset lists in summary (by default all), except those in mask. Null if none is held.
