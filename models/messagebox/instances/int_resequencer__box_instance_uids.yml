version: 2

models:
  - name: int_resequencer__box_instance_uids
    description: >
      Instances by the uids that hosts know them by: those that there are, and those that the batch may make. One row is an instance. None where nothing that has been reported names one.
    columns:
      - name: component
        description: 'What it has a common life with.'
      - name: instance
        description: 'Its key, as in int_resequencer__box_instances_folded.'
      - name: founder
        description: 'What made it.'
      - name: instance_uid
        description: 'Its uid.'
