models:
  - name: int_resequencer__box_latest_subscriptions
    description: The latest version of each subscription, including removed ones. One row per subscription.
    columns:
      - name: version
        description: Its newest version.
      - name: is_removed
        description: Whether that version removed it.
