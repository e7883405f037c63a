models:
  - name: int_resequencer__box_routing_results
    description: Whether any subscription receives each message, and if not, why. One row per message that this batch routes, unless it is new and certain to be received.
    columns:
      - name: asked
        description: reroute or backfill. Null the first time that a message is routed.
      - name: asked_by
        description: Id of the reroute or backfill action, or null.
      - name: has_failed
        description: Whether it was an open routing failure.
      - name: is_got
        description: 'Whether a subscription, other than match: unrouted, gets it.'
      - name: has_rest
        description: 'Whether a subscription with match: unrouted would receive it if no other does.'
      - name: reason
        description: >
          The reason if no subscription receives it: the last that applies of no_subscription, no_match, missing_correlation and
          no_live_instance.
