models:
  - name: int_resequencer__box_messages_matched
    description: The matching subscriptions of each message. One row per row of int_resequencer__box_messages_to_route.
    columns:
      - name: at
        description: Position in the event order.
      - name: asked
        description: reroute or backfill. Null the first time that a message is routed.
      - name: only_subscription
        description: For a backfill, its target subscription.
      - name: is_now
        description: Whether this batch routes it. Otherwise it is deferred and has no matches.
      - name: is_sure
        description: Whether a subscription receives it regardless of waiting instances. If so, its matches exclude unrouted subscriptions.
      - name: matches
        description: >
          The matching subscriptions, each with its lowest matching group (matched_group). mode is ordered (to the ledger), listen (to the
          instances that wait for its values), line (to the instance of its convoy) or plain (to an instance of its own). correlation holds
          its values of correlate as a JSON list. If one is missing (is_missing), the subscription does not receive the message.

unit_tests:
  - name: int_resequencer__box_messages_matched__operators
    model: int_resequencer__box_messages_matched
    description: >
      Each message has one property, v, and is tested against one subscription. A subscription is named after its only predicate: operator
      (~ ignores case), type and operands. Numbers are compared by value, and texts by bytes. A value of the wrong type satisfies only
      exists. If v is missing (-) or null, only exists: false is true. The empty text exists, and is a text.
    config:
      enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions', none) is not none }}"
    overrides:
      macros:
        index_signatures: []
        filters_in_use: []
        comparable_types: [text, number, boolean, time]
    given:
      - input: ref('int_resequencer__box_run')
        format: sql
        rows: |
          select 1L as number
      - input: ref('int_resequencer__box_predicate_index')
        format: sql
        rows: |
          select
              cast(null as string) as signature, array('') as key,
              named_struct('subscription', name, 'from_place', 0, 'until_place', cast(null as int), 'rest', array(predicate), 'earlier', slice(array(array(predicate)), 1, 0),
                  'is_unrouted', false, 'version', 1L, 'matched_group', 1, 'is_stopped', false, 'is_once', false, 'is_acknowledged', false, 'mode', 'plain', 'correlate', cast(array() as array<string>)
              ) as candidate
          from (
              {%- for name in [
                  'eq number 1000', 'eq text 1000', 'eq boolean true', 'eq~ text eu', 'ne text eu', 'ne number 5', 'in text eu|us', 'in number 1|2', 'not_in text eu|us', 'lt number 7', 'le number 7',
                  'gt number 1000', 'gt text 1000', 'gt number 5', 'ge number 5', 'ge time 1769860800000000', 'exists boolean true', 'exists boolean false', 'bits number 6', 'prefix text ab', 'prefix~ text ab',
                  'suffix text bc', 'contains text b', 'pattern text ^a.c$', 'contains~ text b', 'ne boolean true',
              ] %}
              {%- set operator, type, operands = name.split(' ') %}
              select '{{ name }}' as name, named_struct('property', 'v', 'operator', '{{ operator | replace('~', '') }}', 'operands', array(
                  {%- for one in operands.split('|') %}
                  named_struct(
                      'type', '{{ type }}', 'ignore_case', {{ '~' in operator }}, 'text', '{{ one }}', 'number', cast({{ one if type == 'number' else 'null' }} as decimal(38,18)),
                      'boolean', {{ one == 'true' }}, 'us', cast({{ one if type == 'time' else 'null' }} as bigint)
                  ){{ ',' if not loop.last }}
                  {%- endfor %}
              )) as predicate
              {{- ' union all' if not loop.last }}
              {%- endfor %}
          )
      - input: ref('int_resequencer__box_messages_to_route')
        format: sql
        rows: |
          select
              only_subscription, value, case value when '-' then cast(map() as map<string, string>) when 'nil' then map('v', cast(null as string)) when 'empty' then map('v', '') else map('v', value) end as promoted,
              cast(null as string) as asked, false as has_failed, 5 as at, true as is_now
          from (
              {%- for name, values in {
                  'eq number 1000': ['900', '1000', '1e3', '1000.0', '0x3E8'],
                  'eq text 1000': ['900', '1000', '1e3', '1000.0', '0x3E8'],
                  'gt number 1000': ['900', '1000', '1e3', '1000.0', '0x3E8', '1001'],
                  'gt text 1000': ['900', '1000', '1e3', '1000.0', '0x3E8'],
                  'ge number 5': ['5.00', '7', '4.99', 'empty', 'nil', '-'],
                  'gt number 5': ['5.00', '7'],
                  'lt number 7': ['5.00', '7', 'x'],
                  'le number 7': ['7', '7.1'],
                  'ne text eu': ['eu', 'EU', 'empty', 'nil', '-'],
                  'ne number 5': ['5.0', '6', 'x'],
                  'eq~ text eu': ['EU', 'us'],
                  'in text eu|us': ['us', 'fr', 'nil'],
                  'in number 1|2': ['2.0', '3'],
                  'not_in text eu|us': ['us', 'fr', '-'],
                  'eq boolean true': ['TRUE', 'false', '1'],
                  'exists boolean true': ['x', 'empty', 'nil', '-'],
                  'exists boolean false': ['x', 'empty', 'nil', '-'],
                  'bits number 6': ['7', '6.0', '-1', '5', 'x', '6.5', '1e19'],
                  'contains~ text b': ['ABC', 'AC'],
                  'ne boolean true': ['false', 'true', 'x'],
                  'prefix text ab': ['abc', 'ABC', 'nil'],
                  'prefix~ text ab': ['ABC', 'bc'],
                  'suffix text bc': ['abc', 'bcd'],
                  'contains text b': ['abc', 'axc'],
                  'pattern text ^a.c$': ['axc', 'xabc'],
                  'ge time 1769860800000000': ['2026-01-31T13:00:00+01:00', '2027-01-01T00:00:00Z', '2026-01-31T11:59:59Z', 'x'],
              }.items() %}
              {%- for value in values %}
              select '{{ name }}' as only_subscription, '{{ value }}' as value union all
              {%- endfor %}
              {%- endfor %}
              select '', '' where false
          )
    expect:
      format: csv
      rows: |
        only_subscription,value,matches
        {%- for name, (met_by, missed_by) in {
            'eq number 1000': (['1000', '1e3', '1000.0'], ['900', '0x3E8']),
            'eq text 1000': (['1000'], ['900', '1e3', '1000.0', '0x3E8']),
            'gt number 1000': (['1001'], ['900', '1000', '1e3', '1000.0', '0x3E8']),
            'gt text 1000': (['900', '1e3', '1000.0'], ['1000', '0x3E8']),
            'ge number 5': (['5.00', '7'], ['4.99', 'empty', 'nil', '-']),
            'gt number 5': (['7'], ['5.00']),
            'lt number 7': (['5.00'], ['7', 'x']),
            'le number 7': (['7'], ['7.1']),
            'ne text eu': (['EU', 'empty'], ['eu', 'nil', '-']),
            'ne number 5': (['6'], ['5.0', 'x']),
            'eq~ text eu': (['EU'], ['us']),
            'in text eu|us': (['us'], ['fr', 'nil']),
            'in number 1|2': (['2.0'], ['3']),
            'not_in text eu|us': (['fr'], ['us', '-']),
            'eq boolean true': (['TRUE'], ['false', '1']),
            'exists boolean true': (['x', 'empty'], ['nil', '-']),
            'exists boolean false': (['nil', '-'], ['x', 'empty']),
            'bits number 6': (['7', '6.0', '-1'], ['5', 'x', '6.5', '1e19']),
            'contains~ text b': (['ABC'], ['AC']),
            'ne boolean true': (['false'], ['true', 'x']),
            'prefix text ab': (['abc'], ['ABC', 'nil']),
            'prefix~ text ab': (['ABC'], ['bc']),
            'suffix text bc': (['abc'], ['bcd']),
            'contains text b': (['abc'], ['axc']),
            'pattern text ^a.c$': (['axc'], ['xabc']),
            'ge time 1769860800000000': (['2026-01-31T13:00:00+01:00', '2027-01-01T00:00:00Z'], ['2026-01-31T11:59:59Z', 'x']),
        }.items() %}
        {%- set operator, type, operands = name.split(' ') %}
        {%- for value in met_by %}
        {{ name }},{{ value }},"array(struct(""{{ name }}"", 1, 1, false, false, false, false, ""plain"", false, ""{}""))"
        {%- endfor %}
        {%- for value in missed_by %}
        {{ name }},{{ value }},array()
        {%- endfor %}
        {%- endfor %}

  - name: int_resequencer__box_messages_matched__looks_up
    model: int_resequencer__box_messages_matched
    description: >
      A message looks up candidates by its property values, converted to the compared type. a has two groups, (t: x) and (r: eu), and
      matches once, by the lower one. A key of two properties needs both. A subscription matches only during its period (old until 5, young
      from 5). filtered has a Service Bus filter. near has an interval, indexed by a bucket of the number line. A backfill matches only its
      target, and for match: unrouted (rest) only messages that nobody received. old is a convoy, and young lacks a correlation value.
      Deferred messages match nothing.
    config:
      enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions', none) is not none }}"
    overrides:
      macros:
        index_signatures:
          - {text: t, parts: [{property: t, type: text}]}
          - {text: r, parts: [{property: r, type: text}]}
          - {text: v, parts: [{property: v, type: number}]}
          - {text: rv, parts: [{property: r, type: text}, {property: v, type: number}]}
          - {text: w, parts: [{property: w, type: pieces of 8}]}
        filters_in_use:
          - {text: z is z, sql: "properties['z'] = 'z'"}
          - {text: z is y, sql: "properties['z'] = 'y'"}
        comparable_types: [text, number, boolean]
    given:
      - input: ref('int_resequencer__box_run')
        format: sql
        rows: |
          select 1L as number
      - input: ref('int_resequencer__box_predicate_index')
        format: sql
        rows: |
          select
              signature, key,
              named_struct(
                  'subscription', subscription, 'matched_group', matched_group, 'from_place', from_place, 'until_place', until_place, 'rest', slice(array(predicate), 1, 0),
                  'earlier', slice(array(array(predicate)), 1, matched_group - 1), 'is_unrouted', subscription = 'rest', 'version', 1L, 'is_stopped', false, 'is_once', false, 'is_acknowledged', false,
                  'mode', case subscription when 'old' then 'line' else 'plain' end, 'correlate', case subscription when 'old' then array('t') when 'young' then array('u') else array() end
              ) as candidate
          from values
              ('a', 1, 't', array('x'), 0, null),
              ('a', 2, 'r', array('eu'), 0, null),
              ('n', 1, 'v', array('1000.000000000000000000'), 0, null),
              ('both', 1, 'rv', array('us', '7.000000000000000000'), 0, null),
              ('old', 1, 't', array('o'), 0, 5),
              ('young', 1, null, array(), 5, null),
              ('filtered', 1, 'filter', array('z is z'), 0, null),
              ('unfiltered', 1, 'filter', array('z is y'), 0, null),
              ('near', 1, 'w', array('1'), 0, null),
              ('rest', 1, 't', array('r'), 0, null)
              as filters (subscription, matched_group, signature, key, from_place, until_place)
          cross join (
              select named_struct('property', 't', 'operator', 'eq', 'operands', array(named_struct(
                  'type', 'text', 'ignore_case', false, 'text', 'x', 'number', cast(null as decimal(38,18)), 'boolean', false, 'us', cast(null as bigint)
              ))) as predicate
          )
      - input: ref('int_resequencer__box_messages_to_route')
        format: sql
        rows: |
          select *, name = 'unrouted' as has_failed, case when only_subscription is not null then 'backfill' end as asked from values
              ('first_group', map('t', 'x', 'r', 'eu'), 4, null, true),
              ('second_group', map('t', 'y', 'r', 'eu'), 4, null, true),
              ('number', map('v', '1e3'), 4, null, true),
              ('no_number', map('v', '0x3E8'), 4, null, true),
              ('both', map('r', 'us', 'v', '007'), 4, null, true),
              ('half', map('r', 'us', 'v', null), 4, null, true),
              ('filter', map('z', 'z'), 4, null, true),
              ('before', map('t', 'o'), 4, null, true),
              ('after', map('t', 'o'), 5, null, true),
              ('backfill', map('t', 'x'), 6, 'a', true),
              ('piece', map('w', '15.5'), 4, null, true),
              ('next_piece', map('w', '16'), 4, null, true),
              ('unrouted', map('t', 'r'), 6, 'rest', true),
              ('routed', map('t', 'r'), 6, 'rest', true),
              ('later', map('t', 'x'), 7, null, false)
              as tries (name, promoted, at, only_subscription, is_now)
    expect:
      format: csv
      rows: |
        name,matches
        first_group,"array(struct(""a"", 1, 1, false, false, false, false, ""plain"", false, ""{}""))"
        second_group,"array(struct(""a"", 1, 2, false, false, false, false, ""plain"", false, ""{}""))"
        number,"array(struct(""n"", 1, 1, false, false, false, false, ""plain"", false, ""{}""))"
        no_number,array()
        both,"array(struct(""both"", 1, 1, false, false, false, false, ""plain"", false, ""{}""))"
        half,array()
        filter,"array(struct(""filtered"", 1, 1, false, false, false, false, ""plain"", false, ""{}""))"
        before,"array(struct(""old"", 1, 1, false, false, false, false, ""line"", false, replace(""line {`t`:`o`}"", ""`"", chr(34))))"
        after,"array(struct(""young"", 1, 1, false, false, false, false, ""plain"", true, null))"
        backfill,"array(struct(""a"", 1, 1, false, false, false, false, ""plain"", false, ""{}""))"
        piece,"array(struct(""near"", 1, 1, false, false, false, false, ""plain"", false, ""{}""))"
        next_piece,array()
        unrouted,"array(struct(""rest"", 1, 1, false, true, false, false, ""plain"", false, ""{}""))"
        routed,array()
        later,array()
