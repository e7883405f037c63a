models:
  - name: int_resequencer__box_subscription_periods
    description: One row per subscription and period of this batch in which its status and version do not change.
    columns:
      - name: version
        description: The version that is in force.
      - name: status
        description: started, stopped, unenlisted or removed.
      - name: from_place
        description: Start of the period in the event order.
      - name: until_place
        description: End of the period. Null if it has not ended.
