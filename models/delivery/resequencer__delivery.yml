anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__delivery
    description: >
      The delivery status of released messages. One row is one released message or stand-in (on_gap: stand_in). It needs
      resequencer__deliveries.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [ruleset, sequence_id, release_position]
          config: *unless_lean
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
      - name: is_last
        data_type: boolean
        description: "{{ doc('resequencer__is_last') }}"
      - name: message_type
        data_type: string
        description: The message type, after the ruleset's format if that is set.
      - name: properties
        data_type: map<string,string>
        description: The message properties, after the ruleset's set_properties and format if those are set.
      - name: body
        data_type: string
        description: The message body, after the ruleset's format if that is set.
      - name: batch_id
        data_type: bigint
        description: "{{ doc('resequencer__batch_id__of_verdict') }}"
      - name: status
        data_type: string
        description: >
          sent: there is no outcome yet. delivered: an attempt succeeded. failed: the delivery failed, and the sequence waits.
          dead_lettered: the message was given up.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [sent, delivered, failed, dead_lettered]
              config: *unless_lean
      - name: attempts
        data_type: bigint
        description: How often the message has been sent.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: last_detail
        data_type: string
        description: The explanation in its latest outcome.
      - name: first_sent_at
        data_type: timestamp
        description: When the message was first sent.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: settled_at
        data_type: timestamp
        description: >
          When the message was first delivered or given up. Null until then. A parked message is finished only when it is delivered.
      - name: release_position
        data_type: bigint
        description: "{{ doc('resequencer__release_position') }}"
      - name: epoch
        data_type: bigint
        description: "{{ doc('resequencer__epoch') }}"
