models:
  - name: int_resequencer__messages_in_line
    description: >
      The messages that processors can deliver without another run, as of the newest run. One row per message that is in flight, has failed,
      or is held only for earlier deliveries. It is empty without resequencer__deliveries.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: release_position
        description: "{{ doc('resequencer__release_position') }} For a held message, it is the future position."
      - name: verdict
        description: released, or pending.
      - name: attempt
        description: The attempt to deliver. Null if the delivery has failed and no retry is requested.
      - name: waiting_since
        description: When that attempt was sent. For a held message, when it became ready.
      - name: waits_for
        description: >
          deliveries: all earlier messages of the sequence must be delivered or given up first. failures: it waits only if an earlier
          delivery has failed. Null: it neither waits nor blocks (a resend of a finished message).
      - name: failure_stops
        description: Whether a failure of this attempt blocks later messages.
      - name: is_failed
        description: Whether it has failed, and blocks later messages until it is delivered.
      - name: outcome
        description: For a held message, an outcome that has already been reported. It takes effect once the earlier messages are finished.
      - name: ruleset
        description: "{{ doc('resequencer__ruleset__of_message') }}"
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: epoch
        description: "{{ doc('resequencer__epoch') }} Null for unordered messages."
      - name: message_id
        description: "{{ doc('resequencer__message_id') }}"
      - name: sequence_number
        description: "{{ doc('resequencer__sequence_number__of_message') }}"
      - name: batch_id
        description: "Batch that released the message."
      - name: intake
        description: >-
          {{ doc('resequencer__intake__of_message') }}
          For outcomes and actions, it is their intake in resequencer__inputs.
      - name: place
        description: "{{ doc('resequencer__place__in_intake') }}"

unit_tests:
  - name: int_resequencer__messages_in_line__what_waits_for_what
    model: int_resequencer__messages_in_line
    config: &only_here {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      This is batch 7. first is in flight, and second and third are held behind it. third already has an outcome. failed blocks its sequence
      until a retry is requested, and resumed blocks until attempt 2 is delivered. again is a resend of a finished message. ended is in
      flight but blocks nothing. at_once waits only for failures. A failure of its first attempt blocks, because a second attempt remains.
      gone was settled in batch 6.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__deliveries: {format: json, path: deliveries}
        resequencer__ruleset_defaults: null
        resequencer__rulesets:
          - {name: orders, match: {properties: [{rule: a}]}, delivery: acknowledged}
          - {name: lenient, match: {properties: [{rule: b}]}, on_failure: dead_letter, max_attempts: 2}
    given:
      - input: ref('resequencer__ledger')
        format: sql
        rows: |
          select
              case when name like 'at_once%' then 'lenient' else 'orders' end as ruleset, case when name like 'at_once%' then 'lenient' else 'orders' end as order_group,
              's' as sequence_id, 1L as epoch, name as message_id, cast(number as bigint) as sequence_number, cast(place as bigint) as release_position,
              case when name = 'gone' then 6L else 7L end as batch_id, case when name = 'gone' then 6L when disposition = 'released' then 5L else 7L end as batch_group,
              1L as intake, cast(number as bigint) as place, disposition, case when disposition = 'pending' then 'awaiting_acknowledgement' end as reason,
              disposition = 'pending' as is_ready, {% raw %}{{ moment_of_timer('20L') }}{% endraw %} as ready_at,
              named_struct('given_up_places', case when disposition = 'head' then 1L end) as head, named_struct('number', 7L, 'clock', timestamp_micros(20)) as batch,
              named_struct(
                  'message_id', name, 'attempt', cast(attempt as bigint), 'sent_us', 10L,
                  'course', named_struct(
                      'is_failed', name in ('failed', 'resumed'), 'is_settled', name in ('again'),
                      'ended', case when name = 'ended' then {% raw %}{{ moment_of_timer('15L') }}{% endraw %} end, 'sent', case when name <> 'third' then {% raw %}{{ moment_of_timer('10L') }}{% endraw %} end,
                      'waiting', case when name = 'third' then array(named_struct('what', 'delivered')) else slice(array(named_struct('what', '')), 1, 0) end
                  )
              ) as attempt
          from values
              ('current', 'current', 0, 0, null),
              ('first', 'released', 1, 1, null), ('first', 'flight', 1, null, 1),
              ('second', 'pending', 2, 2, null),
              ('third', 'pending', 3, 3, null), ('third', 'course', 3, null, 0),
              ('failed', 'released', 4, 4, null), ('failed', 'course', 4, null, 1),
              ('resumed', 'released', 5, 5, null), ('resumed', 'flight', 5, null, 2),
              ('again', 'released', 6, 6, null), ('again', 'flight', 6, null, 3),
              ('ended', 'released', 7, 7, null), ('ended', 'flight', 7, null, 1),
              ('at_once', 'released', 8, 8, null), ('at_once', 'flight', 8, null, 1),
              ('at_once_again', 'released', 9, 9, null), ('at_once_again', 'flight', 9, null, 2),
              ('gone', 'released', 10, 10, null), ('gone', 'flight', 10, null, 1)
              as ledger (name, disposition, number, place, attempt)
    expect:
      format: csv
      rows: |
        message_id,verdict,release_position,attempt,waits_for,failure_stops,is_failed,outcome
        first,released,1,1,deliveries,true,false,
        second,pending,2,1,deliveries,true,false,
        third,pending,3,1,deliveries,true,false,delivered
        failed,released,4,,deliveries,true,true,
        resumed,released,5,2,deliveries,true,true,
        again,released,6,3,,false,false,
        ended,released,7,1,,false,false,
        at_once,released,8,1,failures,true,false,
        at_once_again,released,9,2,failures,false,false,

  - name: int_resequencer__messages_in_line__old_batches_are_not_read
    model: int_resequencer__messages_in_line
    config: *only_here
    description: >
      Batch n ran at time 10 n. The message in flight was sent at 20, so batch 2 released it. The decoy in batch 1 must not be found.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__deliveries: {format: json, path: deliveries}
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders}]
    given:
      - input: ref('resequencer__ledger')
        format: sql
        rows: |
          select {% raw %}{{ ledger_row({
              'order_group': "'orders'", 'intake': '1L', 'place': '1L', 'batch_id': 'n', 'disposition': 'what',
              'batch': "if(what in ('batch', 'current'), " ~ row_of('batch', number='n', clock='timestamp_micros(10 * n)') ~ ', null)',
              'attempt': "if(what = 'flight', " ~ row_of('attempt', attempt='1L', sent_us='20L') ~ ', null)',
          }) }}{% endraw %}
          from values
              ('batch', 1L), ('released', 1L), ('batch', 2L), ('released', 2L), ('batch', 3L), ('flight', 3L), ('current', 3L)
              as ledger (what, n)
    expect:
      rows:
        - {batch_id: 2}
