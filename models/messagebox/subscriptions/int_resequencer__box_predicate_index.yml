version: 2

models:
  - name: int_resequencer__box_predicate_index
    description: >
      What messages are compared with. One row is an AND group of a subscription, a stretch of this batch in which nothing of it
      changes, and values by which messages find it. match: all has one group, which is empty, and so have match: unrouted and a filter of Service Bus.
    columns:
      - name: signature
        description: "What the group is filed by, as a JSON list of {property, type}: its equalities; without any, a list of values; without any, pieces of the number line that an interval touches. filter where it is a filter of Service Bus; null where nothing is looked up by."
      - name: key
        description: 'Values of these, as texts, in the order of the signature; of a filter its text.'
      - name: candidate
        description: 'The group as a message finds it: its subscription and stretch, the predicates that are left to try (rest) and the groups before it (earlier).'

unit_tests:
  - name: int_resequencer__box_predicate_index__files
    model: int_resequencer__box_predicate_index
    description: >
      By what a group is filed. Its equalities, in the order of their properties (eq; 7 and 7.0 are one number); a list is tried beside them (eq_in). Without any, the
      shortest list, each value of which is a key (in); one that ignores case is none (folded). Without any, an interval of numbers, under the
      pieces of its length that it touches (near: 6 long, so pieces of 8; below: -0.5 to 0.5; wide and backward are filed by nothing). Nothing but what signatures has is looked up by (rare).
    config:
      enabled: "{{ var('resequencer__subscriptions', none) is not none }}"
    overrides:
      macros:
        signatures:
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
          select subscription, 1L as version, 'started' as status, cast(null as {% raw %}{{ box_type('place') }}{% endraw %}) as from_place, cast(null as {% raw %}{{ box_type('place') }}{% endraw %}) as until_place
          from values ('eq'), ('eq_in'), ('in'), ('folded'), ('near'), ('below'), ('wide'), ('backward'), ('rare') as statuses (subscription)
      - input: ref('int_resequencer__box_subscription_definitions')
        format: sql
        rows: |
          select
              subscription, 1L as version, false as is_removed,
              from_json(concat('{"groups": [[', replace(replace(predicates, '(', '{"property": '), ')', '}]}'), ']], "correlate": [], "is_ordered": false, "is_unrouted": false}'), '{% raw %}{{ box_type('definition') }}{% endraw %}') as definition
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
              from_json('{"groups": [[{"property": "a", "operator": "in", "ignore_case": true, "operands": [{"type": "text", "value": "x"}]}]], "correlate": [], "is_ordered": false, "is_unrouted": false}', '{% raw %}{{ box_type('definition') }}{% endraw %}') as definition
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
