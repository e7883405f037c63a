models:
  - name: int_resequencer__sequence_ends_applied
    description: >
      One row per entry, with the effect of its epoch's end, and with what blocks a ready message. The model is used only if
      deliveries or actions are tracked, or sequences expire.
    columns:
      - name: delivers
        description: Whether its group tracks deliveries, actions or inactivity. If not, this step does not affect the entry.
      - name: ended
        description: How and when its epoch ended. Null if it has not ended.
      - name: is_sent
        description: "Whether its message is sent by the clock, and before its epoch ended."
      - name: waits
        description: Whether it is ready but not sent, in an epoch that has not ended.
      - name: delivery_block_reason
        description: Why it waits (awaiting_acknowledgement, suspended, parked). Null if it does not.
      - name: delivery_blocked_by
        description: The number that blocks it. Null if it is not blocked.
      - name: is_given_up
        description: Whether it was held when its epoch ended.
      - name: comes_after_end
        description: >
          Whether it arrived after its epoch ended, and is above all released numbers. For a filled number, whether it was due after
          the end.
      - name: unused_places
        description: How many release positions it was assigned but cannot use, because its epoch ended first. Otherwise 0.
      - name: received_by_end
        description: The highest lower number whose first copy arrived before the end of the epoch. Null if there is none.
      - name: is_before_end
        description: Whether it was due before the end of its epoch.

unit_tests:
  - name: int_resequencer__sequence_ends_applied__when_sent
    model: int_resequencer__sequence_ends_applied
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      The clock is 100, and times are in microseconds. waits: 1 is sent at 20, and 2 is ready at 30 and waits for the outcome of 1.
      parked, suspended: a failure blocks the ready messages. later: not ready yet. ended: the epoch ends at 40. 1 was released by
      then, and 2 is given up. 3 arrives afterwards and is above the end, while 0 is below it and is treated like any late message.
      replaced, dropped: it was replaced or dropped only after the end, so it is given up too. in_part: it is released at the end.
      filled: 1 and 2 are filled after the end, so 3 has passed a gap. failed: a failure ends the epoch as that message is sent, and
      entries due before it pass. other: its group tracks nothing.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders, expire_after: 1h}]
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 100L as clock_us
      - input: ref('int_resequencer__delivery_attempts_folded')
        format: sql
        rows: |
          select
              xxhash64(name) as sequence_hash, name as sequence_id, 1L as epoch, cast(position as bigint) as release_position, kind, name <> 'other' as delivers, is_sent, {% raw %}{{ moment_of_timer('cast(sent_us as bigint)') }}{% endraw %} as sent, {% raw %}{{ moment_of_timer('cast(at as bigint)') }}{% endraw %} as ready_moment, {% raw %}{{ moment_of_timer('cast(at as bigint)') }}{% endraw %} as passes_at, kind = 'message' and name not in ('replaced', 'dropped') as passes_or_waits,
              case when name in ('ended', 'replaced', 'dropped', 'in_part', 'filled', 'failed') then named_struct('moment', {% raw %}{{ moment_of_timer('40L') }}{% endraw %}, 'release_position', case name when 'in_part' then 9L when 'failed' then 3L end, 'ended_by', 'expiration') end as ended,
              case name when 'ended' then 1L when 'filled' then 3L end as passed, named_struct('release_position', 1L, 'number', 1L) as awaited,
              case when name in ('parked', 'suspended') then array(named_struct('release_position', 5L, 'number', 7L, 'reason', name)) else array() end as stops,
              named_struct(
                  'kind', kind, 'sequence_hash', xxhash64(name), 'order_group', case when name = 'other' then name else 'orders' end, 'sequence_id', name, 'epoch', 1L, 'stand_ins', 0L,
                  'holds_whole', false, 'extras', named_struct('ends_at', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}), 'ready_moment', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}), 'state', named_struct('given_up_places', 0L), 'removed_at', case when name = 'dropped' then {% raw %}{{ moment_of_timer('60L') }}{% endraw %} end), 'rejected_as', case when name = 'dropped' then name end,
                  'replaced_at', case when name = 'replaced' then {% raw %}{{ moment_of_timer('50L') }}{% endraw %} end, 'ends_at', case when name = 'in_part' then {% raw %}{{ moment_of_timer('40L') }}{% endraw %} end, 'left_up_to', 5L, 'tail', cast(null as {% raw %}{{ row_type('skipped_range') }}{% endraw %}),
                  'position', cast(position as bigint), 'arrival_moment', {% raw %}{{ moment_of_timer('cast(came as bigint)') }}{% endraw %}, 'release_moment', {% raw %}{{ moment_of_timer('cast(at as bigint)') }}{% endraw %}, 'release_us', cast(at as bigint), 'is_ready', at <= 100, 'is_eligible', true, 'is_released', at <= 100,
                  'is_first_copy', true, 'threshold', cast(null as bigint), 'algorithm', 'contiguous'
              ) as entry
          from values
              ('waits', 'message', 1, 1, 10, 20), ('waits', 'message', 2, 1, 30, null),
              ('parked', 'message', 8, 1, 30, null), ('suspended', 'message', 8, 1, 30, null), ('later', 'message', 1, 1, 101, null),
              ('ended', 'message', 1, 1, 10, 10), ('ended', 'message', 2, 1, 50, null), ('ended', 'message', 3, 45, 60, null), ('ended', 'message', 0, 46, 60, null),
              ('replaced', 'message', 2, 1, null, null), ('dropped', 'message', 2, 1, null, null), ('in_part', 'message', 2, 1, 40, 40),
              ('filled', 'message', 3, 1, 10, 10), ('filled', 'fill', 1, 45, 45, null), ('filled', 'fill', 2, 45, 45, null), ('failed', 'fill', 3, 1, 40, null), ('failed', 'fill', 4, 1, 40, null),
              ('other', 'message', 1, 1, 10, null)
              as courses (name, kind, position, came, at, sent_us)
          cross join lateral (select sent_us is not null as is_sent)
    expect:
      format: csv
      rows: |
        sequence_id,position,waits,delivery_block_reason,delivery_blocked_by,is_given_up,unused_places,comes_after_end,received_by_end,is_before_end
        waits,1,false,,,false,0,false,,true
        waits,2,true,awaiting_acknowledgement,1,false,0,false,1,true
        parked,8,true,parked,7,false,0,false,,true
        suspended,8,true,suspended,7,false,0,false,,true
        later,1,false,,,false,0,false,,true
        ended,0,false,,,false,0,false,,false
        ended,1,false,,,false,0,false,0,true
        ended,2,false,,,true,1,false,1,false
        ended,3,false,,,false,1,true,2,false
        replaced,2,false,,,true,0,false,,true
        dropped,2,false,,,true,0,false,,true
        in_part,2,false,,,false,0,false,,true
        filled,1,false,,,false,0,true,,false
        filled,2,false,,,false,0,true,,false
        filled,3,false,,,false,0,false,,true
        failed,3,false,,,false,0,false,,true
        failed,4,false,,,false,0,true,3,false
        other,1,true,awaiting_acknowledgement,1,false,0,false,,true
