models:
  - name: int_resequencer__box_instance_events
    description: >
      The events of the instance fold in this batch. One row per event and component. Messages of plain and ordered subscriptions are
      included only if their component has another event.
    columns:
      - name: component
        description: 'The unit that is folded: a message and subscription, a convoy, or an instance that a host names.'
      - name: event
        description: The event (row type event). Its position is the first field, so events sort by it.
      - name: is_unrouted
        description: 'Whether the component exists only if no other subscription receives its message (match: unrouted).'
