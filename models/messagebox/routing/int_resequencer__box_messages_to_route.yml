models:
  - name: int_resequencer__box_messages_to_route
    description: 'Messages to route: newly published ones, and those that a reroute or backfill selects. One row per routing attempt.'
    columns:
      - name: promoted
        description: 'The properties by which it is routed: name -> value.'
      - name: at
        description: Position in the event order. For a reroute or backfill, the action's position plus a turn number.
      - name: asked
        description: reroute or backfill. Null the first time that a message is routed.
      - name: only_subscription
        description: For a backfill, its target subscription.
      - name: has_failed
        description: Whether it was an open routing failure.
      - name: is_now
        description: Whether this batch routes it. Otherwise a later one does.
