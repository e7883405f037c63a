anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__messagebox
    description: >
      The state of the MessageBox. Each batch writes its routing decisions and its open state in one atomic commit, before the ledger's
      commit. Contents and uids are not stored, but computed on read. The column disposition gives the kind of each row.

      These rows are written once and kept: a routing decision for a message and subscription (reference); a later change to a reference,
      instance or routing failure (change); a message that no subscription received (unroutable); a new status of a subscription (status);
      an applied action (applied); a rejected outcome or action (rejected); and the batch itself (batch).

      These rows are copied into each batch while they last, so only the newest batch's rows count: an acknowledged or suspended reference
      that is not done (open); an instance that has not ended, with the values that it waits for (instance); an open routing failure
      (failure); and a message (after_clock), outcome or action (input) that is later than the clock or the batch.

      One row in its own partition describes the newest batch (current). A run with nothing to route writes only that row. An instance that
      was created for one message and has had no other event has no instance row: it is derived from its open reference (kind simple). Built
      only with resequencer__subscriptions.
    config:
      meta: {key_tested_by: one_reference_per_subscription}
    columns:
      - name: intake
        description: >-
          {{ doc('resequencer__intake__of_message') }}
          For outcomes and actions, it is their intake in resequencer__inputs.
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"
      - name: message_id
        description: >-
          {{ doc('resequencer__message_id') }}
          Null unless outcomes or actions are read, or uids are derived from it.
      - name: subscription
        description: Name of the subscription.
      - name: version
        description: Version of the subscription that matched.
      - name: matched_group
        description: The subscription's matching group, from 1.
      - name: founder_intake
        description: >
          Intake of the message that created the instance. Null for a reference that created its own instance, as are founder_place and
          founder_message_id.
      - name: founder_place
        description: Place of that message within its intake.
      - name: founder_message_id
        description: Id of that message.
      - name: founder_subscription
        description: Subscription for which that message created the instance.
      - name: given_instance
        description: Uid of the instance, if a host chose it (subscribe).
      - name: status_code
        description: 'For a reference, the code from routing. 1: active. 2: its subscription was stopped. 8: its instance was suspended.'
        data_tests:
          - accepted_values:
              arguments:
                values: [1, 2, 8]
                quote: false
              config: *unless_lean
      - name: at_us
        description: The effective time of the event, in microseconds since 1970.
      - name: arrived_us
        description: For a reference, the message's arrival time. Null if it equals at_us.
      - name: reason
        description: >
          Why routing failed: no_subscription, no_match, missing_correlation or no_live_instance.
          Or why an input was rejected: {{ doc('resequencer__reasons_of_rejected_inputs') }}.
        data_tests:
          - accepted_values:
              arguments:
                values:
                  - no_subscription
                  - no_match
                  - missing_correlation
                  - no_live_instance
                  - undecodable
                  - missing_field
                  - unknown_outcome
                  - unknown_action
                  - no_time
                  - unknown_message
                  - ambiguous_message
                  - no_attempt
                  - unknown_subscription
                  - unknown_instance
                  - not_applicable
                  - repeated_action_id
              config: *unless_lean
      - name: queue
        description: 'For a changed reference: Q (ordered subscriptions) or done. For a routing failure: open, rerouted or terminated.'
        data_tests:
          - accepted_values:
              arguments:
                values: [Q, done, open, rerouted, terminated]
              config: *unless_lean
      - name: enqueued_us
        description: For a changed reference, when it entered the queue.
      - name: entered_as
        description: >
          For an ordered subscription, the tie-breaker among references that entered the queue at the same time (macro queue_entry_order). Null
          until it enters.
      - name: settled_us
        description: When it was done.
      - name: is_acknowledged
        description: For a reference, whether its subscription reports outcomes.
      - name: state
        description: State of an instance that changed. It is 128 if the instance was terminated, and 512 if it was completed.
        data_tests:
          - accepted_values:
              arguments:
                values: [1, 2, 4, 8, 32, 64, 128, 256, 512]
                quote: false
              config: *unless_lean
      - name: changed_by
        description: >
          For an instance change: the action's id, settings, routing, or delivery (an outcome). For an ended routing failure: the action's
          id.
      - name: attempts
        description: >
          For a routing failure, the number of routing attempts. For an instance change, its index among the component's changes in the
          batch, from 0.
      - name: component
        description: The component of an open reference or an instance. A component's events are folded together.
      - name: moment
        description: Position in the event order, for routing failures and for rows later than the clock.
      - name: reference
        description: The current state of an open reference.
      - name: instance
        description: The current state of the instance.
      - name: spells
        description: The correlation values that the instance waits for.
      - name: status
        description: The status of the subscription from a position in the event order.
      - name: input
        description: An outcome or action as it arrived.
      - name: kind
        description: >
          For reference: plain (it created an instance that had no other event), founded (it created an instance), joined (it went to an
          existing instance) or ordered (it went to the ledger). For open: simple or null. For change: reference, ordered, instance or
          failure. For unroutable and failure: failure. For applied, rejected and input: delivery, action or unreadable.
        data_tests:
          - accepted_values:
              arguments:
                values: [plain, founded, joined, ordered, simple, reference, instance, failure, delivery, action, unreadable]
              config: *unless_lean
      - name: detail
        description: For a rejected input, the reason in words.
      - name: raw_record
        description: For an outcome or action, the record as it landed.
      - name: batch
        description: The batch's number, clock and input bounds.
      - name: batch_id
        description: 1, 2, 3 …; 0 for current.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: disposition
        description: The kind of row.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values:
                  - reference
                  - change
                  - unroutable
                  - status
                  - applied
                  - rejected
                  - batch
                  - open
                  - instance
                  - failure
                  - after_clock
                  - input
                  - current
              config: *unless_lean
      - name: batch_group
        description: The batch of the row; 0 for current.
        data_tests:
          - not_null: {config: *unless_lean}
