version: 2

models:
  - name: int_resequencer__box_subscription_definitions
    description: >
      Versions of subscriptions, with where they count in the order of events. One row is a subscription and a version. In a rebuild with
      route_by: newest only the newest, from the beginning.
    columns:
      - name: is_removed
        description: Whether the version removed it.
      - name: definition
        description: The definition (row definition).
      - name: at
        description: 'Place in the order of events from which it counts: ahead of all that the run takes in.'
