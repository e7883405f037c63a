anchors:
  - &unless_lean {enabled: "{{ var('resequencer__all_tests') or not var('resequencer__lean') }}"}

models:
  - name: resequencer__ledger
    description: |
      The ledger holds all ordering state, and each run writes to it in one commit. A batch is a run that decided something.
      docs/ledger/how-it-works.md explains the decisions.

      Some columns are structs, such as `head`, `gap` and `attempt`. `macros/rows/types.sql` lists and describes their fields.
      With resequencer__passthrough_columns, a last column `passthrough` holds those fields as text.

      The column `disposition` gives the kind of each row:

      | disposition | one row per | lifetime |
      |---|---|---|
      | `released` | released message, or stand-in (`is_stand_in`) | kept |
      | `bypass` | message that can no longer be released in order: `reason` | kept |
      | `failure` | message that could not be processed: `reason`, `detail`, `raw_record` | kept |
      | `raised` | Spark error for the expression and values in a failure's `detail`: the error text is in `raw_record` | kept |
      | `nohit` | message that no ruleset matched, or claim | kept |
      | `pending` | held message: `reason`, `blocked_by`, `due_at` | newest batch |
      | `fill` | number that an operator gave up (`skip`, `gap_fill`) and that the sequence has not passed yet | newest batch |
      | `head` | open sequence: its state is in `head` | newest batch |
      | `gap` | skipped range of an open sequence: `gap` | newest batch |
      | `closed` | state (`head`) or range (`gap`) of a closed sequence | kept |
      | `state` | sequence that the batch changed: `head` is its state after the batch | kept |
      | `claim` | claim that is still valid: `claim` | newest batch |
      | `left` | message that has left an open session because the buffer was full | newest batch |
      | `seen` | first message with its id, stored for `unique_ids` | kept |
      | `flight` | delivery attempt that has no outcome yet: `attempt` | newest batch |
      | `course` | message whose delivery is tracked after an attempt, or before the first: `attempt` | newest batch |
      | `attempt` | settled delivery attempt: `attempt` | kept |
      | `dead_letter` | message given up after a failed delivery: `attempt` | kept |
      | `input` | outcome or action that is later than the clock: `input` | newest batch |
      | `applied` | applied action: `attempt` | kept |
      | `rejected` | rejected outcome or action: `reason`, `detail` | kept |
      | `batch` | batch: `batch` | kept |
      | `current` | the newest batch, for readers; it has its own partition, on which two concurrent runs conflict | replaced |
      | `found` | row of an existing table that was found late: its position, and its fingerprint in `detail` | kept |
      | `missed` | row of an existing table that a release before 0.10.0 did not read; it has no effect | kept |

      A kept row is written once, and stays until `resequencer__retain` deletes it. A row marked "newest batch" is copied from batch
      to batch as long as it applies, so only the copy in the newest batch is valid.
    data_tests:
      # With resequencer__subscriptions, tests/one_verdict_per_entry.sql replaces this test.
      - one_verdict_per_arrival:
          name: one_verdict_per_arrival_resequencer__ledger
          config:
            tags: [resequencer_guarantee]
            enabled: "{{ var('resequencer__subscriptions', none) is none }}"
          arguments:
            arrivals: ref('stg_resequencer__records')
            arrival_columns: [intake, place]
            # The place of a row that is read in place is a hash of its contents.
            may_change: "{{ 'place' if settings().arrivals_relation else '' }}"
            # Arrivals of the batches that resequencer__retain has kept.
            arrivals_where: >
              intake <= (select batch.arrivals_to from {{ ref('resequencer__ledger') }} where disposition = 'current')
              and intake > {{ last_deleted_arrival() }}
            verdicts_where: >
              intake > {{ last_deleted_arrival() }}
              and (
                disposition in ('released', 'bypass', 'failure', 'nohit')
                or (disposition = 'pending' and batch_group = (select batch.number from {{ ref('resequencer__ledger') }} where disposition = 'current'))
              )
    columns:
      # The columns are in table order (macro row_fields, row ledger). macros/rows/types.sql describes the structs.
      - {name: ruleset, data_type: string, description: "{{ doc('resequencer__ruleset__of_message') }} Null if none matched, and in rows about a sequence."}
      - {name: order_group, data_type: string, description: "{{ doc('resequencer__order_group') }}"}
      - {name: sequence_id, data_type: string, description: "{{ doc('resequencer__sequence_id') }}"}
      - {name: epoch, data_type: bigint, description: "{{ doc('resequencer__epoch') }} Null for messages that are not orderable."}
      - {name: message_id, data_type: string, description: "{{ doc('resequencer__message_id') }}"}
      - {name: sequence_number, data_type: bigint, description: "The published number of the message, claim or fill. Null if the key is not an integer."}
      - {name: sort_key, data_type: string, description: "{{ doc('resequencer__sort_key') }}"}
      - {name: arrived_at, data_type: timestamp, description: "{{ doc('resequencer__arrived_at') }}"}
      - {name: effective_arrived_at, data_type: timestamp, description: "The effective arrival (UTC): the later of arrived_at and the clock of the run before the one that read the message. For an attempt, when it was sent."}
      - {name: ingest, data_type: bigint, description: "The number of the ingest that read the message, from 1. For rows of a table, the number of the run."}
      - {name: intake, data_type: bigint, description: "{{ doc('resequencer__intake__of_message') }} For outcomes and actions, it is their intake in resequencer__inputs."}
      - {name: place, data_type: bigint, description: "{{ doc('resequencer__place__in_intake') }}"}
      - {name: is_last, data_type: boolean, description: "{{ doc('resequencer__is_last') }}"}
      - {name: sequence_total, data_type: bigint, description: "The number of messages in the sequence, according to this message."}
      - {name: linked_number, data_type: bigint, description: "The last number that the message covers (span_to), or the key of the message before it (previous)."}
      - {name: message_type, data_type: string, description: "{{ doc('resequencer__message_type__as_received') }}"}
      - {name: properties, data_type: "map<string,string>", description: "{{ doc('resequencer__properties__as_received') }} Null with resequencer__subscriptions, where the outlets look them up."}
      - {name: body, data_type: string, description: "{{ doc('resequencer__body__as_received') }} Null with resequencer__subscriptions, where the outlets look it up."}
      - {name: raw_record, data_type: string, description: "The record as it landed. It is kept for failures and for pending messages that are not orderable (null with resequencer__subscriptions). For an outcome or action, its record."}
      - name: reason
        data_type: string
        description: >
          The reason for the verdict (docs/ledger/troubleshooting.md, Reasons). Null for an ordinary release.
          For a bypass: {{ doc('resequencer__reasons_of_bypass') }}.
          For a failure: {{ doc('resequencer__reasons_of_failure') }}.
          For a held message: {{ doc('resequencer__reasons_of_pending') }}.
          For a rejected input: {{ doc('resequencer__reasons_of_rejected_inputs') }}.
          In a fill row it is met if the number arrived anyway. In an input row it is delivery or action.
      - {name: detail, data_type: string, description: "The reason in words. In a fill row it is skip or gap_fill. In found rows it is the fingerprint."}
      - {name: rejection_outlet, data_type: string, description: "For a message that is later than the clock and cannot be ordered, the outlet that it goes to once the clock reaches it."}
      - {name: rejection_reason, data_type: string, description: "The reason that such a message will have in that outlet."}
      - {name: settled_at, data_type: timestamp, description: "When the verdict took effect (UTC): released_at, bypassed_at or failed_at in the outlets. For an attempt, when its outcome was reported. Null while pending."}
      - {name: release_position, data_type: bigint, description: "{{ doc('resequencer__release_position') }} It is also set for a ready message that waits only for a tick or an outcome."}
      - {name: late_by_ms, data_type: bigint, description: "For a late message, the milliseconds from the first release of the highest number released by then to its own arrival."}
      - {name: blocked_by, data_type: bigint, description: "For a pending message, the number that it waits for."}
      - {name: blocked_count, data_type: bigint, description: "How many messages of its sequence wait for the same number."}
      - {name: held_ms, data_type: bigint, description: "For a pending message, the milliseconds from its effective arrival to the batch's clock."}
      - {name: due_at, data_type: timestamp, description: "When the wait of a pending message ends if nothing more arrives (UTC). Null if only a message, an outcome or an action can free it. In an input row, when the input takes effect. In a course row, when the next automatic attempt is sent."}
      - {name: waits_until, data_type: timestamp, description: "In pending and fill rows, the ready time (UTC), or null if it is unknown. In a left row, when the session ends."}
      - {name: baking_since, data_type: timestamp, description: "When the bake time of a pending message began (UTC), if that is before its own effective arrival (duplicates: replace)."}
      - {name: is_ready, data_type: boolean, description: "In pending and fill rows, whether the entry is ready. Its order is then final, and it is released at due_at."}
      - {name: ready_at, data_type: "struct", description: "The moment at which it became ready (row moment)."}
      - {name: key_value, data_type: "struct", description: "The key, if it cannot be stored as a bigint (row key_value). For a state, the key of its threshold."}
      - {name: last_key_value, data_type: "struct", description: "For a state, its last key, in the same form as key_value."}
      - {name: head, data_type: "struct", description: "The state of a sequence (row sequence_state), in head, state and closed rows."}
      - {name: gap, data_type: "struct", description: "A skipped range (row skipped_range), in gap and closed rows."}
      - {name: claim, data_type: "struct", description: "The id by which claims find the message, and whether it is a claim itself (row claim)."}
      - {name: is_stand_in, data_type: boolean, description: "Whether the row is a placeholder for a missing number (on_gap: stand_in)."}
      - {name: attempt, data_type: "struct", description: "A delivery attempt, or other facts about a delivery (row attempt)."}
      - {name: input, data_type: "struct", description: "An outcome or action as received, with all fields as text (row input)."}
      - {name: batch, data_type: "struct", description: "The batch (row batch), in batch and current rows: its number, its clock, the input that it read, and its order groups as JSON."}
      - {name: body_hash, data_type: bigint, description: "The hash of the body (xxhash64), used to detect conflicting duplicates. The column exists only with resequencer__subscriptions."}
      - {name: batch_id, data_type: bigint, description: "Batch that wrote the row, 1, 2, 3 …; 0 for current."}
      - {name: disposition, data_type: string, description: "The kind of row, as listed in the description of the table. It is the first partition column.", data_tests: [{not_null: {config: *unless_lean}}]}
      - {name: batch_group, data_type: bigint, description: "The newest of the batches that share this partition (resequencer__tidy_every), or 0 for current. It is the second partition column."}

unit_tests:
  - name: resequencer__ledger__one_commit
    model: resequencer__ledger
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features', false) and var('resequencer__subscriptions', none) is none }}"}
    description: >
      The first run writes the rows of its entries, its deliveries and its batch. The earlier steps decide those rows, and have
      their own tests.
    overrides:
      macros:
        current_batch:
          {number: 1, clock_us: 100, previous: null, previous_clock_us: null, arrivals_from: null, arrivals_to: 4, inputs_from: null, inputs_to: null, begins_anew: false,
          is_idle: false, is_rebuild: false, has_closed: false}
    given:
      - input: ref('int_resequencer__ordering_rows')
        format: sql
        rows: |
          select 'released' as disposition, 'a' as sequence_id, 1L as batch_id, 1L as batch_group
      - input: ref('int_resequencer__delivery_rows')
        format: sql
        rows: |
          select 'flight' as disposition, 'a' as sequence_id, 1L as batch_id, 1L as batch_group
      - input: ref('int_resequencer__batch_rows')
        format: sql
        rows: |
          select * from values ('batch', null, 1L, 1L), ('current', null, 0L, 0L) as rows_ (disposition, sequence_id, batch_id, batch_group)
    expect:
      format: csv
      rows: |
        disposition,sequence_id,batch_id,batch_group
        released,a,1,1
        flight,a,1,1
        batch,,1,1
        current,,0,0

  - name: resequencer__ledger__idle
    model: resequencer__ledger
    config: {enabled: "{{ project_name == 'resequencer' and var('resequencer__all_features', false) and var('resequencer__subscriptions', none) is none }}"}
    description: A run with nothing to decide writes no batch. It stores its later clock in the current row, and changes nothing else.
    overrides:
      macros:
        current_batch:
          {number: 2, clock_us: 100000000, previous: 1, previous_clock_us: 50000000, arrivals_from: 4, arrivals_to: 4, inputs_from: null, inputs_to: null, begins_anew: false,
          is_idle: true, is_rebuild: false, has_closed: false}
    given:
      - input: ref('int_resequencer__ordering_rows')
        format: sql
        rows: |
          select 'released' as disposition
      - input: ref('int_resequencer__delivery_rows')
        format: sql
        rows: |
          select 'flight' as disposition
      - input: ref('int_resequencer__batch_rows')
        format: sql
        rows: |
          select 'batch' as disposition
      - input: this
        format: sql
        rows: |
          select
              disposition, batch_id,
              named_struct(
                  'number', 1L, 'clock', timestamp_seconds(40), 'last_clock', timestamp_seconds(50), 'previous_clock', timestamp_seconds(30), 'arrivals_from', 3L, 'arrivals_to', 4L,
                  'inputs_from', cast(null as bigint), 'inputs_to', cast(null as bigint), 'begins_anew', false, 'order_groups', '{}', 'arrivals_by', 'x', 'arrivals_version', cast(null as bigint)
              ) as batch
          from values ('current', 0L), ('batch', 1L), ('released', 1L) as ledger (disposition, batch_id)
    expect:
      format: dict
      rows:
        - {disposition: current, batch_id: 0, batch: 'struct(1, timestamp_seconds(40), timestamp_seconds(100), timestamp_seconds(30), 3, 4, null, null, false, "{}", "x", null, null)'}
