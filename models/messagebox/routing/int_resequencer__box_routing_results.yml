version: 2

models:
  - name: int_resequencer__box_routing_results
    description: >
      Which messages somebody gets, and why nobody does. One row is a message that this batch routes.
    columns:
      - name: asked
        description: reroute or backfill; null of a message that is routed first.
      - name: asked_by
        description: Id of the action that asks; null likewise.
      - name: has_failed
        description: Whether it was an open routing failure.
      - name: is_got
        description: 'Whether a subscription, other than match: unrouted, gets it.'
      - name: has_rest
        description: 'Whether a subscription with match: unrouted takes what nobody else gets.'
      - name: reason
        description: 'Why nobody gets it, if so: no_subscription, no_match, missing_correlation or no_live_instance, the last that applies.'
