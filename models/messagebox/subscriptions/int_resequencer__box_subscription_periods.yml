version: 2

models:
  - name: int_resequencer__box_subscription_periods
    description: >
      What subscriptions are like in this batch. One row is a subscription and a stretch of the batch in which nothing of it changes.
    columns:
      - name: version
        description: The version that is in force.
      - name: status
        description: started, stopped, unenlisted or removed.
      - name: from_place
        description: Where the stretch begins, in the order of events.
      - name: until_place
        description: 'Where it ends; null: it has not.'
