version: 2

models:
  - name: int_resequencer__box_instance_subscriptions
    description: >
      Which components wait for which values, or may by the end of the batch. One row is a component, an instance subscription and values.
    columns:
      - name: component
        description: 'Which component.'
      - name: subscription
        description: 'The instance subscription.'
      - name: correlation
        description: 'The values, as JSON.'
