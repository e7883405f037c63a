version: 2

models:
  - name: int_resequencer__box_carried_forward
    description: >
      What the batch before left open. One row is a reference that is not done, or an instance that has not ended.
    columns:
      - name: disposition
        description: open (a reference) or instance.
      - name: component
        description: What has a common life.
      - name: reference
        description: The reference, of open.
      - name: instance
        description: The instance, of instance; and of an open reference whose instance has no row of its own.
      - name: spells
        description: What the instance waits for.
      - name: kind
        description: 'simple: the reference says all of its instance, which was made for it.'
