version: 2

models:
  - name: int_resequencer__messages_in_line
    description: >
      What processors may hand on without another run, as the newest run knows it. One row is one message that is in flight, whose delivery has
      failed, or that is held only until those before it are delivered. Empty without resequencer__deliveries.
    config:
      meta: {key_tested_by: resequencer__ledger}
    columns:
      - name: release_position
        description: 1, 2, 3 … within the sequence; that of a held message is the one it will be released at.
      - name: verdict
        description: released, or pending.
      - name: attempt
        description: The attempt to hand on; null where the delivery has failed and nobody asks for another.
      - name: waiting_since
        description: When that attempt was sent; of a held message, since when it is ready.
      - name: waits_for
        description: >
          deliveries: all before it in the sequence are to be delivered or given up first. failures: only that the delivery of none of them has
          failed. Null: nothing waits for it, and it waits for nothing (a resend of what is settled).
      - name: failure_stops
        description: Whether those behind it wait if this attempt fails.
      - name: is_failed
        description: Whether it stops those behind it until it is delivered.
      - name: outcome
        description: Of a held message, the outcome that has been reported already; it counts once those before it are settled.
      - name: ruleset
        description: "Ruleset that took the message."
      - name: order_group
        description: "What is ordered together: the ruleset, or the order_group it shares with others."
      - name: sequence_id
        description: "Group the messages are ordered in; '' where a ruleset has one group for all."
      - name: epoch
        description: "1; one more each time the sequence started again (reopen, reset, restart). Null of what is not ordered."
      - name: message_id
        description: "Id of the message, as it came or made from its place."
      - name: sequence_number
        description: "Number in the sequence; null where the key is no integer."
      - name: batch_id
        description: "Batch that released the message."
      - name: intake
        description: "What it was taken in with: ingest x 2^24 + number of the file; of a table, the cursor. Of deliveries and actions that of resequencer__inputs."
      - name: place
        description: "Place within its intake: in the file, ascending; of a table, a hash of the row."

unit_tests:
  - name: int_resequencer__messages_in_line__what_waits_for_what
    model: int_resequencer__messages_in_line
    description: >
      Batch 7. first is in flight, and second and third are held behind it; of third the outcome has been reported already. failed stops its sequence until
      somebody asks for another attempt, and resumed until attempt 2 is delivered. again is a resend of what is settled. ended: nothing waits for what is in flight.
      at_once waits for failures only; a failure of its first attempt stops, since a second one is left. gone is settled, and of batch 6.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__deliveries: {format: json, path: deliveries}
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
              named_struct('given_up_places', case when disposition = 'head' then 1L end) as head, named_struct('number', 7L) as batch,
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
