version: 2

models:
  - name: int_resequencer__order_groups
    description: >
      One row is one order group: what its rulesets, which agree about it, say of the ordering. Durations are in microseconds.
      Numbers of a group that counts down are mirrored (~number), and are ordered as numbers that count up.
    columns:
      - name: order_group
        description: Its name.
      - name: algorithm
        description: "Which step says when its messages are ready: contiguous (numbers without gaps), sorted (only the order is known) or sessions."
      - name: is_sequence
        description: Whether its numbers have no gaps.
      - name: is_session
        description: Whether its messages leave by sessions.
      - name: is_tumbling
        description: Whether its sessions tumble; otherwise they slide.
      - name: is_unique
        description: Whether a number belongs to one message only.
      - name: is_ranked
        description: Whether its keys are values, whose positions are ranks.
      - name: is_descending
        description: Whether it counts down.
      - name: start_number
        description: The number at which its sequences begin, mirrored where it counts down. Null with start auto, and where numbers may have gaps.
      - name: start_position
        description: The same as a position.
      - name: step
        description: The distance of its numbers.
      - name: bake_us
        description: The bake time. Null if it never ends.
      - name: alarm_us
        description: The bake time after which a gap suspends the sequence (on_gap suspend). Null if none does.
      - name: alarms
        description: Whether alarm_us is set.
      - name: session_us
        description: session_timeout. Null without sessions.
      - name: heartbeat_us
        description: The heartbeat. Null without one.
      - name: max_stand_ins
        description: The largest gap that is stood in for. Null if none is.
      - name: session_size
        description: How many messages of a sequence may be held. Null for any number.
      - name: on_overflow
        description: What happens beyond that (release, bypass or fail).
      - name: wrap_at
        description: The number after the largest of a counter. Null if it does not wrap.
      - name: wrap_to
        description: The number that follows the largest of a counter that wraps.
      - name: start_after_us
        description: So long after its first arrival the start of a sequence is known. Null for one bake time, and where the start is given.
      - name: differs_in_order
        description: Whether the second part of its keys is ordered the other way than the first. is_descending is about the first.
      - name: ttl_us
        description: How long a claim is remembered. Null without claims.
      - name: holds_whole
        description: Whether its sequences leave as a whole.
      - name: reopens
        description: Whether its sequences begin again after their end.
      - name: replaces
        description: "Whether the newest message of a number that waits takes the place of the older ones (duplicates: replace)."
      - name: partial_us
        description: "So long after its first arrival what is held as a whole leaves in part (partial_after). Null for never."
      - name: releases_repeats
        description: Whether a message that arrives again is another one.
      - name: delivers
        description: Whether deliveries, or what operators do, are followed.
      - name: is_reported
        description: Whether outcomes of deliveries are taken.
      - name: is_acknowledged
        description: Whether each message waits until the one before is settled.
      - name: on_failure
        description: What a failed delivery does to its sequence.
      - name: expire_us
        description: After so long without an arrival a sequence ends. Null for never.

unit_tests:
  - name: int_resequencer__order_groups__of_rulesets
    model: int_resequencer__order_groups
    description: >
      Rulesets of one order group are one row, and those with an outlink are none. tens: start 10 in steps of 10 is position 1. down: counts down from 8, whose mirror
      is -9. Times are in microseconds.
    overrides:
      macros:
        current_batch: {}
      vars:
        resequencer__policies: []
        resequencer__rulesets:
          - {name: waits}
          - {name: bakes, order_group: waits_too, bake_time: 2s, start: auto}
          - {name: bakes_too, order_group: waits_too, bake_time: 2s, start: auto}
          - {name: tens, start: 10, step: 10}
          - {name: down, order: descending, start: 8}
          - {name: readings, key_type: long, bake_time: 10s, heartbeat: 1s}
          - {name: reads, order_group: readings, type: claim, key_type: long, bake_time: 10s, heartbeat: 1s, time_to_live: 3s}
          - {name: words, key_type: string}
          - {name: visits, key_type: long, session_timeout: 1s, session_window: tumbling}
          - {name: extras, outlink: bypass}
    given:
      - input: ref('int_resequencer__current_batch')
        format: sql
        rows: |
          select 1L as number
    expect:
      format: csv
      rows: |
        order_group,algorithm,is_unique,is_ranked,is_descending,is_tumbling,start_number,start_position,step,bake_us,session_us,heartbeat_us,ttl_us
        waits,contiguous,true,false,false,false,1,1,1,,,,
        waits_too,contiguous,true,false,false,false,,,1,2000000,,,
        tens,contiguous,true,false,false,false,10,1,10,,,,
        down,contiguous,true,false,true,false,-9,-9,1,,,,
        readings,sorted,false,false,false,false,,,1,10000000,,1000000,3000000
        words,sorted,false,true,false,false,,,1,0,,,
        visits,sessions,false,false,false,true,,,1,,1000000,,
