models:
  - name: int_resequencer__box_instance_subscriptions
    description: >
      The correlation values that components wait for, or may wait for by the end of the batch. One row per component, instance subscription
      and set of values.
    columns:
      - name: component
        description: The waiting component.
      - name: subscription
        description: 'The instance subscription.'
      - name: correlation
        description: 'The values, as JSON.'
