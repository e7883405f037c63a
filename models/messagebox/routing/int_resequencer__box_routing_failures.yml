version: 2

models:
  - name: int_resequencer__box_routing_failures
    description: >
      Messages that no subscription got. One row is one that was open before this batch, or that has become one in it.
    columns:
      - name: reason
        description: no_subscription, no_match, missing_correlation or no_live_instance, of the last attempt.
      - name: moment
        description: Its place in the order of events, when it was routed first.
      - name: at_us
        description: When it was routed first, in microseconds since 1970.
      - name: attempts
        description: How often it has been routed.
      - name: rerouted_us
        description: 'When a reroute found a subscription; null: none has.'
      - name: is_new
        description: Whether this batch routed it first.
      - name: terminated_us
        description: 'When an action ended it; null: none has.'
      - name: settled_by
        description: 'Id of the action that rerouted or ended it; null: it is open.'
      - name: status
        description: open; rerouted or terminated by this batch.
      - name: answers
        description: What became of actions about its report (row answer).
