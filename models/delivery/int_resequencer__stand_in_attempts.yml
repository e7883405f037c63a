models:
  - name: int_resequencer__stand_in_attempts
    description: >
      The delivery attempts of stand-ins. One row is one finished attempt (disposition attempt), or one without an outcome yet
      (flight). A run does not wait for stand-ins and stores their outcomes as rejected, so the attempts are derived from those
      rows. The model is empty without stand-ins or without resequencer__deliveries.
    config:
      meta: {key_tested_by: resequencer__delivery_attempts}
    columns:
      - name: ruleset
        description: The ruleset of the stand-in's sequence.
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }}"
      - name: message_id
        description: "{{ doc('resequencer__message_id__of_stand_in') }}"
      - name: sequence_number
        description: "The number that it stands in for."
      - name: release_position
        description: "{{ doc('resequencer__release_position') }}"
      - name: batch_id
        description: "Batch that released it."
      - name: disposition
        description: "The kind of row: attempt or flight."
      - name: attempt
        description: "The number of the attempt for this stand-in: 1, 2, 3 …"
      - name: sent_at
        description: For the first attempt, the release time. For a later attempt, the time of the previous outcome.
      - name: at
        description: When its outcome was reported, never before sent_at.
      - name: input
        description: The outcome as received (row input). Null until it is reported.

unit_tests:
  - name: int_resequencer__stand_in_attempts__in_the_order_of_reports
    model: int_resequencer__stand_in_attempts
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      Stand-in 2 has no outcome. Stand-in 3 fails, and its second attempt is delivered. Duplicate and later outcomes add no attempt.
      Stand-in 4 fails the maximum number of times. An outcome that names another sequence does not apply to stand-in 2. Ruleset
      quiet does not track deliveries.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__deliveries: {format: json, path: deliveries}
        resequencer__ruleset_defaults: null
        resequencer__rulesets:
          - {name: orders, match: {properties: [{rule: a}]}, bake_time: 1s, on_gap: stand_in, delivery: acknowledged, max_attempts: 2}
    given:
      - input: ref('resequencer__ledger')
        format: sql
        rows: |
          select
              'orders' as ruleset, 'orders' as order_group, 's' as sequence_id, 1L as epoch, concat('stand-in ', number) as message_id,
              cast(number as bigint) as sequence_number, cast(number as bigint) as release_position, 7L as batch_id, 7L as batch_group, 'released' as disposition,
              cast(null as string) as reason, timestamp_micros(10) as settled_at, true as is_stand_in, cast(null as bigint) as intake, cast(null as bigint) as place,
              {% raw %}cast(null as {{ row_type('input') }}){% endraw %} as input
          from values (2), (3), (4) as stand_ins (number)
          union all
          select
              null, null, sequence, null, concat('stand-in ', number), null, null, 8L, 8L, 'rejected', 'unknown_message', timestamp_micros(at), false, 1L, cast(place as bigint),
              {% raw %}cast(struct(concat('stand-in ', number), outcome, null, null, null, null, null, null, 'orders', sequence, null, null, null, null, cast(at as string)) as {{ row_type('input') }}){% endraw %}
          from values
              (2, 'delivered', 'other', 11, 1), (3, 'failed', 's', 5, 2), (3, 'failed', 's', 5, 3), (3, 'delivered', 's', 12, 4), (3, 'failed', 's', 13, 5),
              (4, 'failed', 's', 14, 6), (4, 'failed', 's', 15, 7)
              as outcomes (number, outcome, sequence, at, place)
    expect:
      format: csv
      rows: |
        message_id,disposition,attempt,sent_at,at
        stand-in 2,flight,1,1970-01-01 00:00:00.000010,
        stand-in 3,attempt,1,1970-01-01 00:00:00.000010,1970-01-01 00:00:00.000010
        stand-in 3,attempt,2,1970-01-01 00:00:00.000010,1970-01-01 00:00:00.000012
        stand-in 4,attempt,1,1970-01-01 00:00:00.000010,1970-01-01 00:00:00.000014
        stand-in 4,attempt,2,1970-01-01 00:00:00.000014,1970-01-01 00:00:00.000015
