version: 2

models:
  - name: int_resequencer__ordering_rows_exploded
    description: >
      One row is one row that an entry writes to the ledger. An entry that is a message writes its verdict; a claim or a place that is remembered writes
      itself; what stands in for missing numbers is written beside the message above them; and the first entry of each sequence writes its state and its
      skipped ranges.
    columns:
      - name: row_kind
        description: "What the row is: message, stand_in, or a disposition of the ledger that is no verdict."
      - name: back
        description: Of a stand-in, how many positions it lies below its entry. Null elsewhere.
      - name: stood_in_number
        description: Of a stand-in, the number that it stands in for. Null elsewhere.
      - name: gap
        description: A skipped range, in rows of that kind. Null elsewhere.
      - name: is_message
        description: Whether the row is the verdict of a message.
      - name: is_pending
        description: Whether that verdict is pending.
      - name: is_state
        description: Whether the row is the state of a sequence.
      - name: has_arrival
        description: Whether the row is of something that arrived, with a number and a moment.

unit_tests:
  - name: int_resequencer__ordering_rows_exploded__rows_of_an_entry
    model: int_resequencer__ordering_rows_exploded
    description: >
      Clock 100. open: the first entry writes its sequence's state (head), a copy of it (state) and a range beside its message; the next one writes two
      stand-ins for 3 and 4 and itself; one that is held writes none yet. closed: the state is closed. idle: a state that has not changed has no copy.
      claims: a claim is remembered until its time_to_live has passed. left: what has left an open session. fills: a number that waits to be passed.
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 7L as number, 100L as clock_us, 50L as previous_clock_us
      - input: ref('int_resequencer__verdicts_explained')
        format: sql
        rows: |
          select
              kind, name as sequence_id, writes_state, cast(position as bigint) as position, named_struct('us', 40L) as arrival_moment, verdict,
              verdict = 'released' as is_released, 2L as pending_count, cast(stand_ins as bigint) as stand_ins, cast(null as string) as overflow,
              case when kind = 'left' then 110L end as session_end_us, kind = 'fill' as is_unpassed_fill, name in ('open', 'closed') as has_changed,
              false as is_descending, 1L as step, 1L as start_number, ttl as ttl_us,
              named_struct('claim', named_struct('id', 'x'), 'is_first_of_id', cast(null as boolean)) as extras,
              case when writes_state then named_struct('closed_us', case when name = 'closed' then 60L end, 'suspends_us', cast(null as bigint)) end as state,
              case
                  when writes_state and name <> 'idle'
                      then array(from_json('{"range_start": 1, "range_end": 2, "state": "skipped"}', '{% raw %}{{ row_type('skipped_range') }}{% endraw %}'))
              end as ranges
          from values
              ('open', 'message', true, 1, 'released', 0, null),
              ('open', 'message', false, 5, 'released', 2, null),
              ('open', 'message', false, 9, 'pending', 3, null),
              ('closed', 'message', true, 2, 'bypass', 0, null),
              ('idle', 'state', true, 2, null, 0, null),
              ('claims', 'claim', false, 6, null, 0, 61),
              ('claims', 'claim', false, 8, null, 0, 60),
              ('left', 'left', false, 6, null, 0, null),
              ('fills', 'fill', false, 7, null, 0, null)
              as explained (name, kind, writes_state, position, verdict, stand_ins, ttl)
    expect:
      format: csv
      rows: |
        sequence_id,position,row_kind,back,stood_in_number,is_pending,is_state,has_arrival
        open,1,message,,,false,false,true
        open,1,head,,,false,true,false
        open,1,state,,,false,true,false
        open,1,gap,,,false,false,false
        open,5,message,,,false,false,true
        open,5,stand_in,1,4,false,false,false
        open,5,stand_in,2,3,false,false,false
        open,9,message,,,true,false,true
        closed,2,message,,,false,false,true
        closed,2,closed,,,false,true,false
        closed,2,gap,,,false,false,false
        idle,2,head,,,false,true,false
        claims,6,claim,,,false,false,true
        left,6,left,,,false,false,true
        fills,7,fill,,,false,false,true
