models:
  - name: int_resequencer__box_carried_forward
    description: The open rows of the previous batch. One row per reference that is not done, or instance that has not ended.
    columns:
      - name: disposition
        description: open (a reference) or instance.
      - name: component
        description: 'The component: instances and references whose events are folded together.'
      - name: reference
        description: The reference, in rows with the disposition open.
      - name: instance
        description: The instance. It is also filled for an open reference whose instance has no row of its own.
      - name: spells
        description: The correlation values that the instance waits for.
      - name: kind
        description: 'simple: the instance was created for this reference, and is derived entirely from it.'
