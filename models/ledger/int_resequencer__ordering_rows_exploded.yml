models:
  - name: int_resequencer__ordering_rows_exploded
    description: >
      One row per row that an entry writes to the ledger. A message writes its verdict, and the stand-ins for the missing numbers
      below it. A claim, or a message that has left an open session, writes a row that the next batch reads. The first entry of each
      sequence writes the sequence's state and skipped ranges.
    columns:
      - name: row_kind
        description: "The kind of row: message, stand_in, or a ledger disposition that is not a verdict."
      - name: distance_below
        description: Only with its feature. For a stand-in, how many positions it lies below its entry. Otherwise null.
      - name: stood_in_number
        description: Only with its feature. For a stand-in, the missing number that it replaces. Otherwise null.
      - name: gap
        description: A skipped range, in rows of that kind. Null elsewhere.
      - name: is_message
        description: Whether the row is the verdict of a message.
      - name: is_pending
        description: Whether that verdict is pending.
      - name: is_state
        description: Whether the row is the state of a sequence.
      - name: has_arrival
        description: Whether the row describes an arrival, and so has a number and a moment.

unit_tests:
  - name: int_resequencer__ordering_rows_exploded__rows_of_an_entry
    model: int_resequencer__ordering_rows_exploded
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100. open: the first entry writes its message, the state of its sequence (head), a copy of that state (state) and
      a range. The next entry writes itself and two stand-ins for 3 and 4. A held message writes no stand-ins yet. closed: the state
      is closed. idle: an unchanged state gets no copy. claims: a claim is kept until its time_to_live has passed. left: a message
      that has left an open session. fills: a filled number that the sequence has not passed yet.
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
        sequence_id,position,row_kind,distance_below,stood_in_number,is_pending,is_state,has_arrival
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
