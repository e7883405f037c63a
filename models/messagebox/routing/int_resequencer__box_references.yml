models:
  - name: int_resequencer__box_references
    description: >
      The references that this batch creates or changes. One row per message and subscription, and for an instance subscription per
      instance.
    columns:
      - name: component
        description: 'The component: instances and references whose events are folded together.'
      - name: is_simple
        description: Whether its instance was created for it, and neither has had an event since routing.
      - name: reference
        description: The state of the reference after the batch.
