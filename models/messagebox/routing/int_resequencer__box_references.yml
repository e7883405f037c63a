version: 2

models:
  - name: int_resequencer__box_references
    description: >
      References after this batch, those that it has made or that something has happened to. One row is a message and a subscription (of an
      instance subscription: and an instance).
    columns:
      - name: component
        description: What has a common life.
      - name: is_simple
        description: Whether its instance was made for it, and routing is all that has happened to both.
      - name: reference
        description: The reference as it stands after the batch.
