models:
  - name: int_resequencer__deliveries_applied
    description: >
      One row per entry, with the effects of deliveries and operator actions. Without either, the entry is unchanged.
    columns:
      - name: delivery_block_reason
        description: "Why a ready message is not released: awaiting_acknowledgement, suspended or parked. Null if it is not blocked."
      - name: delivery_blocked_by
        description: The number that blocks it. Null if it is not blocked.
      - name: release_moment
        description: When it can be released, regardless of deliveries. Null if that is unknown.
      - name: release_us
        description: >
          When it is released, in microseconds since 1970, rounded up to the heartbeat. If deliveries are tracked, this is the send
          time.
      - name: is_ready
        description: Whether it is ready at the clock of this run. False if it was given up, or arrived after the end of its sequence.
      - name: is_eligible
        description: Whether it takes part in the ordering. False if it arrived after the end of its sequence.
      - name: is_released
        description: Whether it is released at or before the clock of this run. For a filled number, whether the sequence has passed it.
      - name: is_given_up
        description: Whether its sequence was ended before it could be released.
      - name: comes_after_end
        description: Whether it arrived after its sequence had been ended.
      - name: unused_places
        description: How many release positions it was assigned but cannot use, because its sequence ended. Otherwise 0.
      - name: ended_by
        description: What ended its sequence (completion, expiration, …). Null if the sequence has not ended.
      - name: ended_us
        description: When it was ended, in microseconds since 1970.

unit_tests:
  - name: int_resequencer__deliveries_applied__when_sent
    model: int_resequencer__deliveries_applied
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds. waits: 1 is released when it is sent, at 20. 2 waits, and the filled number 3 waits behind it.
      ended: the sequence ends at 40. 1 was released by then, and 2 is given up. The filled number 3 was due earlier but stays
      behind 2, and 4 arrives after the end. 10 belongs to the next epoch, after the positions assigned to 2 and 4. filled: 2 is
      filled after the end and does not count, so 3 has no neighbour below it. dropped: it was given up before the drop. in_part:
      the highest number released by the end is known. other: its group tracks nothing, so it is unchanged.
    overrides:
      vars:
        resequencer__policies: []
        resequencer__ruleset_defaults: null
        resequencer__rulesets: [{name: orders, expire_after: 1h}]
    given:
      - input: ref('int_resequencer__release_positions_offset')
        format: sql
        rows: |
          select 1L as position
      - input: ref('int_resequencer__sequence_ends_applied')
        format: sql
        rows: |
          select
              xxhash64(name) as sequence_hash, name as sequence_id, case when position = 10 then 2L else 1L end as epoch, kind, cast(position as bigint) as position, name <> 'other' as delivers,
              state = 'sent' as is_sent, {% raw %}{{ moment_of_timer('cast(sent_us as bigint)') }}{% endraw %} as sent, state = 'waits' as waits, state = 'given_up' as is_given_up, state = 'after' as comes_after_end,
              case when state in ('given_up', 'after') and kind = 'message' then 1 else 0 end as unused_places, state <> 'after' as is_before_end, cast(received as bigint) as received_by_end, 2L as received_below,
              case when name <> 'waits' and name <> 'other' and position < 10 then named_struct('moment', {% raw %}{{ moment_of_timer('40L') }}{% endraw %}, 'ended_by', 'expiration') end as ended,
              {% raw %}{{ moment_of_timer("case when name = 'in_part' then 40L end") }}{% endraw %} as ends_at, 5L as left_up_to, cast(null as {% raw %}{{ row_type('skipped_range') }}{% endraw %}) as tail,
              case when name = 'dropped' then name end as rejected_as, cast(at as bigint) as release_us, at <= 100 as is_ready, true as is_eligible, at <= 100 as is_released,
              named_struct('state', named_struct('given_up_places', 0L)) as extras
          from values
              ('waits', 'message', 1, 10, 20, 'sent', null), ('waits', 'message', 2, 30, null, 'waits', 1), ('waits', 'fill', 3, 35, null, '', 2),
              ('ended', 'message', 1, 10, 10, 'sent', null), ('ended', 'message', 2, 30, null, 'given_up', 1), ('ended', 'fill', 3, 35, null, '', 2), ('ended', 'message', 4, 60, null, 'after', 3),
              ('ended', 'message', 10, 70, 70, 'sent', null),
              ('filled', 'fill', 2, 45, null, 'after', null), ('filled', 'message', 3, 10, 10, 'sent', null),
              ('dropped', 'message', 2, null, null, 'given_up', null), ('in_part', 'message', 2, 40, 40, 'sent', null), ('other', 'message', 1, 10, null, '', null)
              as ended (name, kind, position, at, sent_us, state, received)
    expect:
      format: csv
      rows: |
        sequence_id,position,release_us,is_released,is_ready,is_eligible,rejected_as,left_up_to,received_below,given_up_before,ended_by,ended_us
        waits,1,20,true,true,true,,,,0,,
        waits,2,30,false,true,true,,,1,0,,
        waits,3,35,false,true,true,,,2,0,,
        ended,1,10,true,true,true,,,,0,expiration,40
        ended,2,30,false,false,true,,,1,0,expiration,40
        ended,3,35,false,true,true,,,2,0,expiration,40
        ended,4,60,false,false,false,,,3,0,expiration,40
        ended,10,70,true,true,true,,,,2,,
        filled,2,45,false,false,false,,,,0,expiration,40
        filled,3,10,true,true,true,,,,0,expiration,40
        dropped,2,,false,false,true,,,,0,expiration,40
        in_part,2,40,true,true,true,,5,,0,expiration,40
        other,1,10,true,true,true,,,,0,,
