models:
  - name: int_resequencer__ordering_rows
    description: >
      One row per ledger row from int_resequencer__ordering_rows_exploded, with the ledger's columns (row ledger). Only the columns
      that depend on the kind of row are described here.
    columns:
      - name: disposition
        description: The kind of row (see resequencer__ledger).
      - name: batch_id
        description: The number of this batch.
      - name: settled_at
        description: When its verdict took effect. Null while it is pending.
      - name: release_position
        description: >-
          {{ doc('resequencer__release_position') }}
          Null unless the message is released, or ready and waiting for a tick.
      - name: blocked_by
        description: The number that it waits for. Null if it waits for none.
      - name: due_at
        description: >
          When the wait of a pending message ends if nothing more arrives. Null if only a message, an outcome or an action can free
          it.
      - name: raw_record
        description: The record as it arrived. It is kept for failures, except for held messages that expired or were dropped.
      - name: head
        description: The state of a sequence, in rows of that kind. Null elsewhere.
      - name: gap
        description: A skipped range, in rows of that kind. Null elsewhere.

unit_tests:
  - name: int_resequencer__ordering_rows__columns_by_kind
    model: int_resequencer__ordering_rows
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100, and the batch is 7. open: a message, the state of its sequence (head), a copy of that state (state), a
      range, two stand-ins for 3 and 4 with the contents that the ruleset defines, and a held message. closed: the state and the
      range of a closed sequence get the disposition closed. fails: the raw record is kept, except for an expired message. kept: a
      failed delivery of 3 holds the message back. fills: an operator has filled two numbers, and a message for the second has
      arrived anyway.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders, bake_time: 5s, on_gap: stand_in, stand_in: {body: '##sequence_number## of ##sequence_id## is lost', properties: {kind: stand_in}}}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number, 100L as clock_us, 50L as previous_clock_us
      - input: ref('int_resequencer__ordering_rows_exploded')
        format: sql
        rows: |
          select
              kind, 'orders' as order_group, name as sequence_id, 1L as epoch, name <> 'fails' as is_orderable, cast(position as bigint) as position,
              cast(position as bigint) as sequence_number, cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as key_value,
              named_struct('us', 40L, 'ingest', 1L, 'arrived_us', 40L, 'intake', 1L, 'place', 1L) as arrival_moment, cast(null as string) as rejection_outlet, verdict, reason,
              cast(null as string) as detail, cast(null as bigint) as late_by_ms, verdict = 'released' as is_released, verdict = 'released' as is_ready,
              false as holds_whole, verdict = 'pending' and reason <> 'suspended' as is_blocked, 3L as next_number, 2L as pending_count, 0L as waiting_count,
              case when verdict = 'released' then 60L end as release_us,
              case when verdict = 'released' then named_struct('us', 60L, 'ingest', 1L, 'arrived_us', 60L, 'intake', 1L, 'place', 1L) end as ready_moment,
              cast(place as bigint) as release_position, 0L as given_up_before, case when kind = 'left' then 110L end as session_end_us,
              case when reason = 'suspended' then 3L end as delivery_blocked_by,
              case when reason = 'suspended' then reason end as delivery_block_reason, case when name = 'fills' then array(8L) end as came_now,
              cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as threshold_value,
              cast(null as {% raw %}{{ row_type('key_value') }}{% endraw %}) as last_value,
              named_struct(
                  'claim', named_struct('id', case when kind = 'claim' then 'x' end, 'is_claim', true), 'was_met', false, 'filled_by', case when kind = 'fill' then 'skip' end,
                  'removed_at', named_struct('us', 45L), 'is_first_of_id', cast(null as boolean), 'session_end_us', cast(null as bigint)
              ) as extras, named_struct('us', 46L) as replaced_at, 40L as baking_since_us,
              named_struct(
                  'ruleset', 'orders', 'message_id', concat('m', position), 'sort_key', 's', 'arrived_us', 40L, 'is_last', false, 'sequence_total', cast(null as bigint), 'linked_number', cast(null as bigint),
                  'message_type', cast(null as string), 'properties', cast(null as map<string, string>), 'body', 'b', 'body_hash', 1L, 'raw_record', 'r',
                  'rejection_reason', cast(null as string), 'rejection_detail', cast(null as string)
              ) as message,
              case when name <> 'fails' then from_json(case when name = 'closed' then '{"closed_us": 60}' else '{}' end, '{% raw %}{{ row_type('sequence_state') }}{% endraw %}') end as state,
              case when row_kind = 'gap' then from_json('{"range_start": 1, "range_end": 2, "state": "skipped"}', '{% raw %}{{ row_type('skipped_range') }}{% endraw %}') end as gap,
              row_kind, distance_below, position - distance_below as stood_in_number, row_kind = 'message' as is_message, row_kind = 'message' and verdict = 'pending' as is_pending,
              row_kind in ('head', 'state', 'closed') as is_state, row_kind in ('message', 'left', 'claim', 'fill') as has_arrival
          from values
              ('open', 'message', 1, 'released', null, 1, 'message', null),
              ('open', 'message', 1, 'released', null, 1, 'head', null),
              ('open', 'message', 1, 'released', null, 1, 'state', null),
              ('open', 'message', 1, 'released', null, 1, 'gap', null),
              ('open', 'message', 5, 'released', null, 4, 'stand_in', 1L),
              ('open', 'message', 5, 'released', null, 4, 'stand_in', 2L),
              ('open', 'message', 5, 'released', null, 4, 'message', null),
              ('open', 'message', 9, 'pending', 'waiting_for_predecessor', 5, 'message', null),
              ('closed', 'message', 2, 'bypass', 'late', null, 'message', null),
              ('closed', 'message', 2, 'bypass', 'late', null, 'closed', null),
              ('closed', 'message', 2, 'bypass', 'late', null, 'gap', null),
              ('idle', 'state', 2, null, null, null, 'head', null),
              ('fails', 'message', 6, 'failure', 'last_conflict', null, 'message', null),
              ('fails', 'message', 7, 'failure', 'expired', null, 'message', null),
              ('claims', 'claim', 6, null, null, null, 'claim', null),
              ('left', 'left', 6, null, null, null, 'left', null),
              ('kept', 'message', 6, 'pending', 'suspended', null, 'message', null),
              ('fills', 'fill', 7, null, null, null, 'fill', null),
              ('fills', 'fill', 8, null, null, null, 'fill', null)
              as row_kinds (name, kind, position, verdict, reason, place, row_kind, distance_below)
    expect:
      format: csv
      rows: |
        sequence_id,disposition,message_id,sequence_number,reason,detail,settled_at,release_position,blocked_by,blocked_count,held_ms,raw_record,is_stand_in,gap,batch_id,body
        open,released,m1,1,,,1970-01-01 00:00:00.00006,1,,,,,false,,7,b
        open,head,,,,,,,,,,,false,,7,
        open,state,,,,,,,,,,,false,,7,
        open,gap,,,,,,,,,,,false,"struct(1, 2, ""skipped"", null, null)",7,
        open,released,stand-in 4 of orders/open,4,,,1970-01-01 00:00:00.00006,3,,,,,true,,7,4 of open is lost
        open,released,stand-in 3 of orders/open,3,,,1970-01-01 00:00:00.00006,2,,,,,true,,7,3 of open is lost
        open,released,m5,5,,,1970-01-01 00:00:00.00006,4,,,,,false,,7,b
        open,pending,m9,9,waiting_for_predecessor,,,,3,2,0,,false,,7,b
        closed,bypass,m2,2,late,,1970-01-01 00:00:00.00004,,,,,,false,,7,b
        closed,closed,,,,,,,,,,,false,,7,
        closed,closed,,,,,,,,,,,false,"struct(1, 2, ""skipped"", null, null)",7,
        idle,head,,,,,,,,,,,false,,7,
        fails,failure,m6,6,last_conflict,,1970-01-01 00:00:00.00004,,,,,r,false,,7,b
        fails,failure,m7,7,expired,,1970-01-01 00:00:00.00004,,,,,,false,,7,b
        claims,claim,,6,,,,,,,,,false,,7,
        left,left,m6,6,,,,,,,,,false,,7,
        kept,pending,m6,6,suspended,,,,3,0,0,,false,,7,b
        fills,fill,,7,,skip,,,,,,,false,,7,
        fills,fill,,8,met,skip,,,,,,,false,,7,
