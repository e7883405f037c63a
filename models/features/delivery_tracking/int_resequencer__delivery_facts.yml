models:
  - name: int_resequencer__delivery_facts
    description: >
      The facts about deliveries and actions that the ledger stores. One row is one finished attempt, one tracked message, one dead
      letter, or one outcome or action that was applied, was rejected or is later than the clock.
    columns:
      - name: sequence_hash
        description: "{{ doc('resequencer__sequence_hash') }}"
      - name: order_group
        description: "{{ doc('resequencer__order_group') }}"
      - name: sequence_id
        description: "{{ doc('resequencer__sequence_id') }}"
      - name: delivery_fact
        description: The fact (row attempt).
      - name: raw_record
        description: "The record of a delivery or action that could not be read."

unit_tests:
  - name: int_resequencer__delivery_facts__kinds
    model: int_resequencer__delivery_facts
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features') and var('resequencer__subscriptions') is none }}"}
    description: >
      Times are in microseconds. delivered: one attempt is finished. failed: one attempt is finished, and the message is a dead
      letter. open: the message is in flight. waits: it is tracked, and no attempt is in flight. unknown: its outcome is unmatched.
      asked: skip took effect, and resume did not. new: an action is earlier than every message of its sequence.
    given:
      - input: ref('int_resequencer__delivery_attempts_folded')
        format: sql
        rows: |
          select
              xxhash64(name) as sequence_hash, 'orders' as order_group, name as sequence_id, kind, 1L as epoch, 5L as intake, 6L as place, cast(number as bigint) as number, cast(number as bigint) as release_position,
              named_struct(
                  'message', named_struct('message_id', concat('m', number), 'ruleset', 'r'), 'is_accepted', kind = 'fill', 'rejected_as', cast(null as string), 'extras', named_struct('removed_at', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %})), 'arrival_moment', case when kind = 'fill' then {% raw %}{{ moment_of_timer('60L') }}{% endraw %} end
              ) as entry,
              named_struct(
                  'message_id', cast(null as string), 'ruleset', cast(null as string), 'raw_record', cast(null as string), 'aside', cast(null as {% raw %}{{ row_type('attempt') }}{% endraw %})
              ) as followed,
              name in ('open', 'waits') as is_followed, false as is_finished, cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}) as ended_at,
              cast(null as {% raw %}{{ row_type('heard') }}{% endraw %}) as said, cast(null as struct<moment: {% raw %}{{ row_type('moment') }}{% endraw %}>) as ended, {% raw %}{{ moment_of_timer('cast(opened as bigint)') }}{% endraw %} as opened_at,
              transform(cast(array() as array<string>), one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) as reports,
              transform(unmatched_outcomes, one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) as unmatched_outcomes,
              transform(actions, one -> cast(named_struct(
                  'moment', {% raw %}{{ moment_of_timer("cast(split_part(one, ' ', 2) as bigint)") }}{% endraw %}, 'what', split_part(one, ' ', 1), 'fingerprint', one,
                  'from_number', nullif(split_part(one, ' ', 3), ''), 'to_number', nullif(split_part(one, ' ', 3), ''), 'at_us', split_part(one, ' ', 2),
                  'intake', 3, 'place', 3, 'input', null
              ) as {% raw %}{{ row_type('report') }}{% endraw %})) as actions,
              named_struct(
                  'attempt', 1L, 'sent', {% raw %}{{ moment_of_timer('10L') }}{% endraw %}, 'is_open', name = 'open', 'is_settled', false, 'settled_at', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}), 'is_failed', false,
                  'failed_at', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}), 'is_dead', false, 'due', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}), 'final_at', cast(null as {% raw %}{{ row_type('moment') }}{% endraw %}),
                  'waiting', cast(array() as array<{% raw %}{{ row_type('report') }}{% endraw %}>), 'counted', cast(array() as array<string>), 'acted', cast(array() as array<{% raw %}{{ row_type('moment') }}{% endraw %}>),
                  'ended_attempts', case when outcome is not null then array(cast(named_struct(
                      'attempt', 1, 'sent', {% raw %}{{ moment_of_timer('10L') }}{% endraw %}, 'outcome', outcome, 'at', {% raw %}{{ moment_of_timer('30L') }}{% endraw %}, 'report', null
                  ) as struct<attempt: bigint, sent: {% raw %}{{ row_type('moment') }}{% endraw %}, outcome: string, at: {% raw %}{{ row_type('moment') }}{% endraw %}, report: {% raw %}{{ row_type('report') }}{% endraw %}>)) end,
                  'dead', case when name = 'failed' then cast(named_struct('attempt', 1, 'sent', {% raw %}{{ moment_of_timer('10L') }}{% endraw %}, 'at', {% raw %}{{ moment_of_timer('30L') }}{% endraw %}, 'report', null) as struct<attempt: bigint, sent: {% raw %}{{ row_type('moment') }}{% endraw %}, at: {% raw %}{{ row_type('moment') }}{% endraw %}, report: {% raw %}{{ row_type('report') }}{% endraw %}>) end
              ) as course
          from values
              ('delivered', 'message', 1, 'delivered', array(), array(), 1),
              ('failed', 'message', 2, 'failed', array(), array(), 1),
              ('open', 'message', 3, null, array(), array(), 1),
              ('waits', 'message', 4, null, array(), array(), 1),
              ('unknown', 'reported', null, null, array('delivered 30'), array(), null),
              ('asked', 'fill', 5, null, array(), array('skip 60 5', 'resume 70'), 1),
              ('new', 'message', 6, null, array(), array('skip 60 5'), 65)
              as courses (name, kind, number, outcome, unmatched_outcomes, actions, opened)
    expect:
      format: dict
      rows:
        - {sequence_id: delivered, raw_record: null, delivery_fact: 'struct("attempt", null, 1, 5, 6, "m1", "r", 1, 1, 10, "delivered", 30, null, null, null, null, null)'}
        - {sequence_id: failed, raw_record: null, delivery_fact: 'struct("attempt", null, 2, 5, 6, "m2", "r", 1, 1, 10, "failed", 30, null, null, null, null, null)'}
        - {sequence_id: failed, raw_record: null, delivery_fact: 'struct("dead_letter", null, 2, 5, 6, "m2", "r", 1, 1, 10, "failed", 30, null, null, null, null, null)'}
        - {sequence_id: open, raw_record: null, delivery_fact: 'struct("flight", null, 3, 5, 6, "m3", "r", 1, 1, 10, null, null, null, null, null, null, struct(3, 1, struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), true, false, null, false, null, false, null, null, null, array(), array(), null))'}
        - {sequence_id: waits, raw_record: null, delivery_fact: 'struct("course", null, 4, 5, 6, "m4", "r", 1, 1, 10, null, null, null, null, null, null, struct(4, 1, struct(10, -9223372036854775808, -9223372036854775808, -9223372036854775808, -9223372036854775808), false, false, null, false, null, false, null, null, null, array(), array(), null))'}
        - {sequence_id: unknown, raw_record: null, delivery_fact: 'struct("rejected", "no_attempt", null, null, null, null, null, null, null, null, null, 30, null, null, 3, 3, null)'}
        - {sequence_id: asked, raw_record: null, delivery_fact: 'struct("applied", null, null, null, null, null, null, null, null, null, null, 60, null, null, 3, 3, null)'}
        - {sequence_id: asked, raw_record: null, delivery_fact: 'struct("rejected", "not_applicable", null, null, null, null, null, null, null, null, null, 70, "there is nothing to resume", null, 3, 3, null)'}
        - {sequence_id: new, raw_record: null, delivery_fact: 'struct("rejected", "unknown_sequence", null, null, null, null, null, null, null, null, null, 60, "no message of the sequence has arrived", null, 3, 3, null)'}
