anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__actions_applied
    description: >
      The operator actions that were applied, with who gave them, when and why. One row is one action. Each action is applied once.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            # Actions on subscriptions, instances or messages have their own ids, and no ruleset.
            columns: [action_id, action, ruleset]
          config: *unless_lean
    columns:
      - name: action_id
        data_type: string
        description: Id of the action.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: action
        data_type: string
        description: The value as received.
      - name: ruleset
        data_type: string
        description: >
          The ruleset or ordered subscription that the action names. Null for actions on other subscriptions, instances and
          messages.
      - name: sequence_id
        data_type: string
        description: "{{ doc('resequencer__sequence_id__of_input') }} It is the value as received."
      - name: from_number
        data_type: string
        description: The value as received.
      - name: to_number
        data_type: string
        description: The value as received.
      - name: by
        data_type: string
        description: Who gave the action.
      - name: why
        data_type: string
        description: The value as received.
      - name: at
        data_type: string
        description: The time of the input, as received.
      - name: applied_at
        data_type: timestamp
        description: When the action took effect. Like an effective arrival, it is never before the clock of the previous run.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: batch_id
        data_type: bigint
        description: The ledger batch that applied the action. For actions on subscriptions, instances or messages, the MessageBox batch.
      - name: subscription
        data_type: string
        description: The subscription named in `subscription`, or in `ruleset` for an ordered subscription. Null without subscriptions.
      - name: instance_uid
        data_type: string
        description: The instance that the input names. Null for inputs about rulesets or ordered subscriptions.
      - name: message_uid
        data_type: string
        description: The uid of the message that the input names. Null for inputs about rulesets or ordered subscriptions.
