anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__predicates
    description: >
      The predicates of each subscription's current definition, as in BizTalk's predicate tables. One row per predicate. A subscription
      matches if all predicates of one of its groups are true. match: all, match: unrouted and filter have no predicates. Built only with
      resequencer__subscriptions.
    access: public
    config:
      contract: {enforced: true}
    data_tests:
      - unique_together:
          arguments:
            columns: [subscription, version, or_group, position]
          config: *unless_lean
    columns:
      - name: subscription
        data_type: string
        description: Name of the subscription.
      - name: version
        data_type: bigint
        description: Its newest version.
      - name: or_group
        data_type: int
        description: Number of the group, from 1. It is matched_group in resequencer__find_subscriptions.
      - name: position
        data_type: int
        description: Position of the predicate in its group, from 1.
      - name: property
        data_type: string
        description: Name of the property that is compared.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: operator
        data_type: string
        description: 'eq, in, ne, not_in, lt, le, gt, ge, exists, bits, prefix, suffix, contains or pattern.'
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [eq, in, ne, not_in, lt, le, gt, ge, exists, bits, prefix, suffix, contains, pattern]
              config: *unless_lean
      - name: value
        data_type: string
        description: The value to compare with. A JSON list for in and not_in.
      - name: value_type
        data_type: string
        description: 'How it is compared: text, number, boolean or time.'
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values: [text, number, boolean, time]
              config: *unless_lean
      - name: predicate_table
        data_type: string
        description: BizTalk's table for such a predicate.
        data_tests:
          - not_null: {config: *unless_lean}
          - accepted_values:
              arguments:
                values:
                  - EqualsPredicates
                  - EqualsPredicates2ndPass
                  - NotEqualsPredicates
                  - LessThanPredicates
                  - LessThanOrEqualsPredicates
                  - GreaterThanPredicates
                  - GreaterThanOrEqualsPredicates
                  - ExistsPredicates
                  - BitwiseANDPredicates
                  - FirstPassPredicates
              config: *unless_lean
