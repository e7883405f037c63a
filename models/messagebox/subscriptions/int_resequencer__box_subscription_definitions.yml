models:
  - name: int_resequencer__box_subscription_definitions
    description: >
      Subscription versions with their position in the event order. One row per subscription and version. A rebuild with route_by: newest
      uses only the newest version, from the beginning.
    columns:
      - name: is_removed
        description: Whether the version removed it.
      - name: definition
        description: The definition (row definition).
      - name: at
        description: 'Position in the event order from which it applies: before everything that its run ingests.'
