version: 2

models:
  - name: int_resequencer__box_instance_actions
    description: >
      Actions of instances in the batch. One row is an action.
    columns:
      - name: component
        description: 'The component that it concerns.'
      - name: instance
        description: 'The instance that it names, which may not be there.'
      - name: version
        description: 'Version of the subscription that it names, as it was then; null: it names none.'
      - name: correlation
        description: 'Of `subscribe`: the values to wait for, as JSON.'
      - name: problem
        description: 'Why it is rejected before its instance is looked at; null: it is not.'
