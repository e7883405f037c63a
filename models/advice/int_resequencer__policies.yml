anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: int_resequencer__policies
    description: >
      Ruleset settings as a table that Python models can read: as they are set, and under each policy of resequencer__policies. One row per
      policy and ruleset that orders messages. Durations are in microseconds. Built only if resequencer__advice and
      resequencer__python_models are true.
    data_tests:
      - unique_together:
          arguments:
            columns: [policy, ruleset]
          config: *unless_lean
    columns:
      - name: policy
        description: Name of the policy. as_set means the current settings.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: ruleset
        description: Ruleset.
        data_tests:
          - not_null: {config: *unless_lean}
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: target_late_rate
        description: Share of messages that may be late, if the advice has a target.
      - name: target_confidence
        description: Confidence that the advice meets the target, 0 to 1.
      - name: late_cost
        description: Cost of a late message. Null if the advice has a target.
      - name: wait_cost
        description: Cost of a message for each second that it waits. Null if the advice has a target.
      - name: is_sequence
        description: Whether its keys are consecutive numbers.
      - name: bake_us
        description: Bake time. Null means waiting for ever.
      - name: start_number
        description: First number, mirrored if the sequence counts down. Null for auto, and for sorted keys.
      - name: step
        description: Distance of consecutive numbers.
      - name: heartbeat_us
        description: Interval at which messages are released, or null.
      - name: is_closed_form
        description: >
          Whether the closed form alone gives release times: no session_timeout, hold, session_size, on_gap: stand_in, reopen or claims.
      - name: is_tried
        description: >
          Whether what-if evaluates it: like is_closed_form, but session_size is allowed without heartbeat and on_overflow: fail.
      - name: releases_repeats
        description: 'Whether duplicates are released as separate messages (duplicates: release).'
      - name: session_size
        description: The most messages that a sequence may hold at the clock, or null.
      - name: from_us
        description: Start of the what-if period in microseconds since 1970 (resequencer__what_if_from), or null.
      - name: to_us
        description: Its end (resequencer__what_if_to), or null.
      - name: sequence_class
        description: SQL expression for the class of a message's sequence (resequencer__sequence_class), or null.
      - name: slice_us
        description: Length of a history slice (resequencer__advice_slice). Null means auto.
      - name: alarm_us
        description: 'How long a gap may stay open before it suspends the sequence (on_gap: suspend), or null.'
      - name: alarms
        description: 'Whether gaps suspend the sequence.'
      - name: delivers
        description: Whether deliveries, actions or timeouts (expire_after, partial_after) affect releases.
      - name: differs_in_order
        description: Whether the two parts of its keys sort in opposite directions.
      - name: expire_us
        description: Inactivity after which a sequence expires, or null.
      - name: holds_whole
        description: Whether a sequence is released only once it is complete (hold).
      - name: is_acknowledged
        description: Whether a message is released only after the previous one is delivered.
      - name: is_descending
        description: 'Whether it counts down.'
      - name: is_ranked
        description: Whether its keys are sortable values instead of integers.
      - name: is_reported
        description: Whether delivery outcomes are read.
      - name: is_session
        description: Whether inactivity ends a session, instead of a last number.
      - name: is_tumbling
        description: Whether sessions are windows of fixed length.
      - name: is_unique
        description: Whether each number belongs to only one message.
      - name: algorithm
        description: 'The algorithm for ready times: contiguous, sorted, sessions or linked.'
      - name: max_attempts
        description: Total attempts before on_failure applies. Null means that it applies at once.
      - name: max_stand_ins
        description: 'The most placeholders per gap (on_gap: stand_in), or null.'
      - name: counts_arrivals
        description: 'Whether messages are numbered as they arrive (key_type: arrival).'
      - name: follows
        description: 'Whether each number is compared with those before it, as restart and max_gap need.'
      - name: max_gap
        description: How far a number may be ahead of the highest so far. Null means no limit.
      - name: on_failure
        description: 'What a failed delivery does to the messages after it.'
      - name: on_overflow
        description: What happens if a sequence holds more than session_size messages.
      - name: partial_us
        description: Time after which an incomplete held sequence is released in part (partial_after), or null.
      - name: reopens
        description: Whether a message after the end restarts the sequence (reopen).
      - name: replaces
        description: Whether a duplicate replaces the held message with its number.
      - name: retry_us
        description: Delay between a failure and the next attempt (retry_after). Null means no delay.
      - name: session_us
        description: The inactivity that ends a session, or the window length. Null without sessions.
      - name: start_after_us
        description: How long to wait before choosing a sequence's first number. If null, start decides.
      - name: ttl_us
        description: 'How long a claim is remembered.'
      - name: wrap_at
        description: The highest counter value, after which numbers wrap to wrap_to. Null without wraparound.
      - name: wrap_to
        description: 'The lowest counter.'
