models:
  - name: int_resequencer__box_instance_actions
    description: This batch's actions on instances, one per row.
    columns:
      - name: component
        description: 'The component that it concerns.'
      - name: instance
        description: The instance that it names, which may not exist.
      - name: version
        description: The version that its subscription had at that time. Null if it names no subscription.
      - name: correlation
        description: For `subscribe`, the values to wait for, as JSON.
      - name: problem
        description: Why it is rejected regardless of the instance's state, or null.
