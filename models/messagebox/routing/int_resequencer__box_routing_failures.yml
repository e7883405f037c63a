models:
  - name: int_resequencer__box_routing_failures
    description: Messages that no subscription received. One row per failure that was open before this batch, or is new in it.
    columns:
      - name: reason
        description: no_subscription, no_match, missing_correlation or no_live_instance, of the last attempt.
      - name: moment
        description: Position of its first routing attempt in the event order.
      - name: at_us
        description: Time of its first routing attempt, in microseconds since 1970.
      - name: attempts
        description: Number of routing attempts.
      - name: rerouted_us
        description: 'When a reroute found a subscription; null: none has.'
      - name: is_new
        description: Whether its first routing attempt was in this batch.
      - name: terminated_us
        description: 'When an action ended it; null: none has.'
      - name: settled_by
        description: 'Id of the action that rerouted or ended it; null: it is open.'
      - name: status
        description: open; rerouted or terminated by this batch.
      - name: answers
        description: The results of actions on its report (row type answer).
