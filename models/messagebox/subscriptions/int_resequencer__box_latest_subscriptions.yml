version: 2

models:
  - name: int_resequencer__box_latest_subscriptions
    description: >
      Subscriptions as they were defined last. One row is a subscription, those that have been removed included.
    columns:
      - name: version
        description: Its newest version.
      - name: is_removed
        description: Whether that removed it.
