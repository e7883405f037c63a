models:
  - name: int_resequencer__box_predicate_index
    description: >
      The index that messages use to find candidate subscriptions. One row per AND group of a subscription, unchanged period in this batch,
      and lookup key. match: all, match: unrouted and a Service Bus filter each have one empty group.
    columns:
      - name: signature
        description: >
          The properties that index the group, as a JSON list of {property, type}. They come from its equalities, or else a list of values,
          or else the buckets that an interval overlaps. It is filter for a Service Bus filter, and null if the group is not indexed.
      - name: key
        description: The lookup values as texts, in the order of the signature. For a filter, its text.
      - name: candidate
        description: 'The candidate: its subscription and period, the predicates left to evaluate (rest) and the earlier groups (earlier).'

unit_tests:
  - name: int_resequencer__box_predicate_index__files
    model: int_resequencer__box_predicate_index
    description: >
      A group is indexed by its equalities, in property order (eq; 7 and 7.0 are the same number). A list beside them is evaluated later
      (eq_in). Without equalities, each value of the shortest list is a key (in), unless the list ignores case (folded). Without lists, a
      numeric interval is indexed by the buckets that it overlaps (near is 6 long, so buckets are 8 long; below is -0.5 to 0.5; wide and
      backward are not indexed). Only signatures that the macro index_signatures returns are used (rare).
    config:
      enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions', none) is not none }}"
    overrides:
      macros:
        index_signatures:
          - {text: '[{"property":"a","type":"text"},{"property":"n","type":"number"}]', parts: [{property: a, type: text}, {property: n, type: number}]}
          - {text: '[{"property":"a","type":"text"}]', parts: [{property: a, type: text}]}
          - {text: '[{"property":"n","type":"pieces of 8"}]', parts: [{property: n, type: pieces of 8}]}
          - {text: '[{"property":"n","type":"pieces of 1"}]', parts: [{property: n, type: pieces of 1}]}
        comparable_types: [text, number, boolean]
    given:
      - input: ref('int_resequencer__box_run')
        format: sql
        rows: |
          select 1L as number
      - input: ref('int_resequencer__box_subscription_periods')
        format: sql
        rows: |
          select subscription, 1L as version, 'started' as status, cast(null as {% raw %}{{ row_type('box_place') }}{% endraw %}) as from_place, cast(null as {% raw %}{{ row_type('box_place') }}{% endraw %}) as until_place
          from values ('eq'), ('eq_in'), ('in'), ('folded'), ('near'), ('below'), ('wide'), ('backward'), ('rare') as statuses (subscription)
      - input: ref('int_resequencer__box_subscription_definitions')
        format: sql
        rows: |
          select
              subscription, 1L as version, false as is_removed,
              from_json(concat('{"groups": [[', replace(replace(predicates, '(', '{"property": '), ')', '}]}'), ']], "correlate": [], "is_ordered": false, "is_unrouted": false}'), '{% raw %}{{ row_type('box_definition') }}{% endraw %}') as definition
          from (
              select subscription, replace(replace(predicates, "'", '"'), '|', ', "ignore_case": false, "operands": [{"type": ') as predicates
              from values
                  ('eq', "('n', 'operator': 'eq'|'number', 'value': '7.0'), ('a', 'operator': 'eq'|'text', 'value': 'x')"),
                  ('eq_in', "('a', 'operator': 'eq'|'text', 'value': 'y'), ('a', 'operator': 'in'|'text', 'value': 'z'}, {'type': 'text', 'value': 'y')"),
                  ('in', "('n', 'operator': 'in'|'number', 'value': '1'}, {'type': 'number', 'value': '2'}, {'type': 'number', 'value': '3'), ('a', 'operator': 'in'|'text', 'value': 'p'}, {'type': 'text', 'value': 'q')"),
                  ('near', "('n', 'operator': 'ge'|'number', 'value': '12'), ('n', 'operator': 'lt'|'number', 'value': '18')"),
                  ('below', "('n', 'operator': 'le'|'number', 'value': '0.5'), ('n', 'operator': 'gt'|'number', 'value': '-0.5')"),
                  ('wide', "('n', 'operator': 'ge'|'number', 'value': '0'), ('n', 'operator': 'lt'|'number', 'value': '1e13')"),
                  ('backward', "('n', 'operator': 'ge'|'number', 'value': '18'), ('n', 'operator': 'lt'|'number', 'value': '12')"),
                  ('rare', "('z', 'operator': 'eq'|'text', 'value': 'x')")
                  as definitions (subscription, predicates)
          ) as written
          union all
          select
              'folded' as subscription, 1L as version, false as is_removed,
              from_json('{"groups": [[{"property": "a", "operator": "in", "ignore_case": true, "operands": [{"type": "text", "value": "x"}]}]], "correlate": [], "is_ordered": false, "is_unrouted": false}', '{% raw %}{{ row_type('box_definition') }}{% endraw %}') as definition
    expect:
      format: dict
      rows:
        - {signature: '[{"property":"a","type":"text"},{"property":"n","type":"number"}]', key: 'array("x", "7.000000000000000000")'}
        - {signature: '[{"property":"a","type":"text"}]', key: 'array("y")'}
        - {signature: '[{"property":"a","type":"text"}]', key: 'array("p")'}
        - {signature: '[{"property":"a","type":"text"}]', key: 'array("q")'}
        - {signature: '[{"property":"n","type":"pieces of 8"}]', key: 'array("1")'}
        - {signature: '[{"property":"n","type":"pieces of 8"}]', key: 'array("2")'}
        - {signature: '[{"property":"n","type":"pieces of 1"}]', key: 'array("-1")'}
        - {signature: '[{"property":"n","type":"pieces of 1"}]', key: 'array("0")'}
        - {signature: null, key: 'array()'}
        - {signature: null, key: 'array()'}
        - {signature: null, key: 'array()'}
        - {signature: null, key: 'array()'}
