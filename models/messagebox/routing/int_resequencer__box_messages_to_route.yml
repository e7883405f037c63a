version: 2

models:
  - name: int_resequencer__box_messages_to_route
    description: >
      Messages that are to be routed: published, or asked for again by reroute or backfill. One row is a message and the one time it is
      tried.
    columns:
      - name: promoted
        description: 'The properties by which it is routed: name -> value.'
      - name: at
        description: Place in the order of events; of a reroute or backfill that of the action, and a turn.
      - name: asked
        description: reroute or backfill; null of a message that is routed first.
      - name: only_subscription
        description: Of a backfill the one subscription that it is for.
      - name: has_failed
        description: Whether it was an open routing failure.
      - name: is_now
        description: Whether this batch routes it; else a later one does.
