version: 2

models:
  - name: resequencer__handover
    description: >
      Everything that has its verdict, by the outlet it leaves by under its own name, and the batch that hands it
      over where an outlet takes only so many a run. One row is one message that left. Where outcomes are reported
      (resequencer__deliveries), there is also a row for each message that is held only until those before it are
      delivered, and for what will stand in before it, and each row says what its delivery waits for (docs/processors.md). Other messages that are held are in
      resequencer__pending alone. Verdicts and their times are not changed by it.
    access: public
    config:
      meta: {key_tested_by: resequencer__ledger}
      # A contract must list every column, and YAML cannot list those of a setting.
      contract: {enforced: "{{ (not var('resequencer__passthrough_columns', none)) | as_bool }}"}
    columns:
      - name: ruleset
        data_type: string
        description: Ruleset that took the message; null where none was looked for.
      - name: sequence_id
        data_type: string
        description: "Group the message is ordered in: its sequence_id, or what group_by gives; '' where a ruleset has one group for all."
      - name: message_id
        data_type: string
        description: Id of the message; a hash of its record and place where it has none.
        data_tests:
          - not_null
      - name: sequence_number
        data_type: bigint
        description: 'Number in the sequence. For key_type time it is microseconds since 1970. Null for other keys that are not integers.'
      - name: sort_key
        data_type: string
        description: 'The key as text: as it came, or what key_substitution makes of it.'
      - name: arrived_at
        data_type: timestamp
        description: When the message reached the resequencer (UTC).
      - name: is_last
        data_type: boolean
        description: Whether the message says it is the last of its sequence.
      - name: message_type
        data_type: string
        description: Type of the message, as it came.
      - name: properties
        data_type: map<string,string>
        description: Properties of the message; of a released one as its ruleset wants them on exit.
      - name: body
        data_type: string
        description: Body; of a released message as its ruleset wants it on exit.
      - name: batch_id
        data_type: bigint
        description: Batch in which the verdict fell.
      - name: verdict
        data_type: string
        description: 'released, bypass, failure or nohit: which of the four outlets it is; pending: it has none yet, and waits for deliveries alone.'
        data_tests:
          - accepted_values:
              arguments:
                values: [released, bypass, failure, nohit, pending]
      - name: outlet
        data_type: string
        description: Name of the outlet, as the ruleset has it in outlets; else the verdict.
        data_tests:
          - not_null
      - name: left_at
        data_type: timestamp
        description: 'released_at, bypassed_at or failed_at; of nohit, arrived_at (UTC).'
      - name: release_position
        data_type: bigint
        description: 'Of a released message, or one that waits for deliveries alone: 1, 2, 3 … within its sequence.'
      - name: handover_batch_id
        data_type: bigint
        description: 'Batch that hands it over: its own, or a later one where the capacity of the outlet is used up. Within an outlet in the order of verdicts, within a sequence in order. Null while it has no verdict.'
        data_tests:
          - not_null:
              config:
                where: verdict <> 'pending'
      - name: is_handed_over
        data_type: boolean
        description: Whether that batch has been.
        data_tests:
          - not_null
      - name: order_group
        data_type: string
        description: Rulesets of one order group order their messages together; null where nothing is to be delivered.
      - name: attempt
        data_type: bigint
        description: 'The attempt to hand on next: its outcome has not been taken in. Null: nothing is to be handed on.'
      - name: waiting_since
        data_type: timestamp
        description: When that attempt was sent; of a message that is held, since when it is ready (UTC).
      - name: waits_for
        data_type: string
        description: >
          deliveries: all before it in its sequence are to be delivered or given up first. failures: it waits for none of them, unless
          the delivery of one of them has failed. Null: it waits for nothing.
        data_tests:
          - accepted_values:
              arguments:
                values: [deliveries, failures]
      - name: failure_stops
        data_type: boolean
        description: Whether those behind it wait if this attempt fails.
      - name: is_failed
        data_type: boolean
        description: Whether its delivery has failed, and those behind it wait until it is delivered or skipped.
      - name: outcome
        data_type: string
        description: Of a message that is held, the outcome reported of it already; it counts once those before it are settled.
