models:
  - name: int_resequencer__box_unrouted_instances_folded
    description: >
      Like int_resequencer__box_instances_folded, for components that start with an unrouted message (match: unrouted) and have further
      events. One row per component.
    columns:
      - name: component
        description: 'The component: instances and references whose events are folded together.'
      - name: life
        description: Its instances, references and waits (spells) after the batch, and its changes in the batch (row type life).
