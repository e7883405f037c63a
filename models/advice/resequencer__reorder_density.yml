anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__reorder_density
    description: >
      Reordering densities of each order group: displacement and buffer occupancy up to 32 (RFC 5236), and shares of n-reordered messages
      (RFC 4737). One row per order group, metric and value. Built only if resequencer__advice and resequencer__python_models are true.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments: {columns: [ruleset, metric, value]}
          config: *unless_lean
    columns:
      - name: ruleset
        data_type: string
        description: "{{ doc('resequencer__order_group') }}"
        data_tests:
          - not_null: {config: *unless_lean}
      - name: metric
        data_type: string
        description: 'displacement (RFC 5236: RD), buffer_occupancy (RFC 5236: RBD) or n_reordering (RFC 4737: 5.3).'
        data_tests:
          - accepted_values:
              arguments: {values: [displacement, buffer_occupancy, n_reordering]}
              config: *unless_lean
      - name: value
        data_type: int
        description: The displacement (negative for early messages), the number of messages held after an arrival, or n.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: message_count
        data_type: bigint
        description: Messages with that value. For n_reordering, the messages that are n-reordered.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: share
        data_type: double
        description: Their share. The shares of a density add up to 1. For n_reordering it is the share of all messages.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: order_group
        data_type: string
        description: "{{ doc('resequencer__order_group') }} Use it for joins."
        data_tests:
          - not_null: {config: *unless_lean}
