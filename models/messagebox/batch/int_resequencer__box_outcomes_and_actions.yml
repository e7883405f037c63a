version: 2

models:
  - name: int_resequencer__box_outcomes_and_actions
    description: >
      Deliveries and actions that no batch has taken yet, those of ordered subscriptions left out, which are the ledger's. One row is one of
      them; what repeats one word for word, and an action whose id is taken, are left out.
    columns:
      - name: kind
        description: 'delivery, action, or unreadable: a file that could not be read to its end.'
      - name: record
        description: As it came (row input); null where it is no JSON object.
      - name: action
        description: The action; null of a delivery.
      - name: at
        description: Place in the order of events; what is wrong counts when it came, if it has no time.
      - name: fault
        description: 'What is wrong with it in itself: struct(reason, detail); null: nothing.'
