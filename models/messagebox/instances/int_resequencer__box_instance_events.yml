version: 2

models:
  - name: int_resequencer__box_instance_events
    description: >
      What happens in this batch to what has a life of several steps. One row is an event and a component. Messages of plain and ordered
      subscriptions are only among them where something else is said of their component.
    columns:
      - name: component
        description: 'What has a common life: one message and a subscription, or a convoy, or an instance that a host names.'
      - name: event
        description: What happens (row event), its place first, so that events sort by it.
      - name: is_unrouted
        description: 'Whether the component begins, if it does, with a message that nobody else got (match: unrouted).'
