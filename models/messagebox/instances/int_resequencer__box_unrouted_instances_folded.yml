version: 2

models:
  - name: int_resequencer__box_unrouted_instances_folded
    description: >
      As int_resequencer__box_instances_folded, of what begins with messages that nobody else got (match: unrouted), where more happens to it than that
      they are routed. One row is a component.
    columns:
      - name: component
        description: What has a common life.
      - name: life
        description: Its instances, references and spells after the batch, and what has happened to it in the batch (row life).
