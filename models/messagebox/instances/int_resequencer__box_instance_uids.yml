models:
  - name: int_resequencer__box_instance_uids
    description: >
      The public uids of existing instances and of those that the batch may create. One row per instance. It is empty if no outcome or
      action names an instance.
    columns:
      - name: component
        description: The component of the instance.
      - name: instance
        description: 'Its key, as in int_resequencer__box_instances_folded.'
      - name: founder
        description: What created the instance.
      - name: instance_uid
        description: 'Its uid.'
