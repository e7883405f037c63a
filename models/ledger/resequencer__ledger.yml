version: 2

models:
  - name: resequencer__ledger
    description: |
      The only state of the ordering, and the only commit of a run: one batch is one run that decided something. How it is decided:
      docs/why.md. Rows within rows (`head`, `gap`, `attempt` and the like): `macros/rows/row_fields.sql` has their fields, `_rows_macros.yml` beside it
      says what they are. With resequencer__passthrough_columns, a last column `passthrough` holds those fields as texts.
      What a row is, its `disposition` says:

      | disposition | one row per | how long it counts |
      |---|---|---|
      | `released` | message released, or stand-in (`is_stand_in`) | kept |
      | `bypass` | message that can no longer be released in order: `reason` | kept |
      | `failure` | message that could not be processed: `reason`, `detail`, `raw_record` | kept |
      | `raised` | what Spark says over the expression and values of a `detail` of failures: `raw_record` | kept |
      | `nohit` | message that no ruleset matched, or claim | kept |
      | `pending` | message held: `reason`, `blocked_by`, `due_at` | newest batch |
      | `fill` | number that operators gave up (`skip`, `gap_fill`) and that is not behind its sequence yet | newest batch |
      | `head` | open sequence: its state in `head` | newest batch |
      | `gap` | range of numbers that an open sequence has gone on without: `gap` | newest batch |
      | `closed` | state (`head`) or range (`gap`) of a closed sequence | kept |
      | `state` | sequence that the batch changed: `head`, as it stood after the batch | kept |
      | `claim` | claim that is remembered: `claim` | newest batch |
      | `left` | message that has left a session that goes on, for want of room | newest batch |
      | `seen` | first message of its id, which `unique_ids` remembers | kept |
      | `flight` | attempt at a delivery, its outcome still to come: `attempt` | newest batch |
      | `course` | message that is followed after an attempt, or before its first: `attempt` | newest batch |
      | `attempt` | attempt at a delivery that is settled: `attempt` | kept |
      | `dead_letter` | message given up after a failed delivery: `attempt` | kept |
      | `input` | delivery or action that is later than the clock: `input` | newest batch |
      | `applied` | action that was taken: `attempt` | kept |
      | `rejected` | delivery or action that could not be taken: `reason`, `detail` | kept |
      | `batch` | batch: `batch` | kept |
      | `current` | the newest batch, for readers; in a partition of its own, on which two runs at once collide | replaced |
      | `found` | row of an existing table that was found late: its position, and its fingerprint as `detail` | kept |
      | `missed` | such a row that came too late to be read | kept |

      Kept: written once, until `resequencer__retain` forgets it. Newest batch: copied from batch to batch while it lasts, so that only the rows of
      the newest batch count.
    data_tests:
      # With resequencer__subscriptions: tests/one_verdict_per_entry.sql.
      - one_verdict_per_arrival:
          config:
            enabled: "{{ var('resequencer__subscriptions', none) is none }}"
          arguments:
            arrivals: ref('stg_resequencer__records')
            arrival_columns: [intake, place]
            # Taken in by a batch that is remembered (resequencer__retain). Of a table, not where rows have been missed.
            arrivals_where: >
              intake <= (select batch.arrivals_to from {{ ref('resequencer__ledger') }} where disposition = 'current')
              and intake > {{ forgotten_arrivals() }}
              and intake not in (select intake from {{ ref('resequencer__ledger') }} where disposition = 'missed')
            verdicts_where: >
              intake > {{ forgotten_arrivals() }}
              and intake not in (select intake from {{ ref('resequencer__ledger') }} where disposition = 'missed')
              and (
                disposition in ('released', 'bypass', 'failure', 'nohit')
                or (disposition = 'pending' and batch_group = (select batch.number from {{ ref('resequencer__ledger') }} where disposition = 'current'))
              )
    columns:
      # In the order of the table (macro row_fields, row ledger). A struct's fields: macros/rows/_rows_macros.yml.
      - {name: ruleset, data_type: string, description: "Ruleset that took the message; null where none did, and of a sequence."}
      - {name: order_group, data_type: string, description: "What is ordered together: the ruleset, or the order_group it shares with others."}
      - {name: sequence_id, data_type: string, description: "Group the messages are ordered in; '' where a ruleset has one group for all."}
      - {name: epoch, data_type: bigint, description: "1; one more each time the sequence started again (reopen, reset, restart). Null of what is not ordered."}
      - {name: message_id, data_type: string, description: "Id of the message, as it came or made from its place."}
      - {name: sequence_number, data_type: bigint, description: "Number of the message, the claim or the number given up, as published; null where the key is no integer."}
      - {name: sort_key, data_type: string, description: "Key of the message, as text."}
      - {name: arrived_at, data_type: timestamp, description: "When the message reached the resequencer, as it says (UTC)."}
      - {name: effective_arrived_at, data_type: timestamp, description: "When it counts as having arrived (UTC): arrived_at, or the clock of the run before the one that took it in, where that is later. Of an attempt, when it was sent."}
      - {name: ingest, data_type: bigint, description: "Number of the ingest that took it in, from 1 on; of a table's rows, of the run."}
      - {name: intake, data_type: bigint, description: "What it was taken in with: ingest x 2^24 + number of the file; of a table, the cursor. Of deliveries and actions that of resequencer__inputs."}
      - {name: place, data_type: bigint, description: "Place within its intake: in the file, ascending; of a table, a hash of the row."}
      - {name: is_last, data_type: boolean, description: "Whether the message says that it is the last of its sequence."}
      - {name: sequence_total, data_type: bigint, description: "How many messages its sequence has, as the message says."}
      - {name: linked_number, data_type: bigint, description: "The last number that the message covers (span_to), or the key of the message before it (previous)."}
      - {name: message_type, data_type: string, description: "Type of the message, as it came."}
      - {name: properties, data_type: "map<string,string>", description: "Properties of the message, as they came; null with resequencer__subscriptions: then the outlets look them up."}
      - {name: body, data_type: string, description: "Contents of the message, as they came; null with resequencer__subscriptions, likewise."}
      - {name: raw_record, data_type: string, description: "The record as it landed, of failures and of what is not ordered and pending (null with resequencer__subscriptions); of what is known of a delivery or action, its record."}
      - {name: reason, data_type: string, description: "Why it is where it is (docs/semantics.md, Reasons); null of what is released. Of fill: met, where its number came all the same. Of input: delivery or action."}
      - {name: detail, data_type: string, description: "The reason in words. Of fill: skip or gap_fill. Of found and missed: the fingerprint of the row."}
      - {name: rejection_outlet, data_type: string, description: "Of a pending message later than the clock: the outlet that it goes to when the clock has reached it, where it cannot be ordered."}
      - {name: rejection_reason, data_type: string, description: "Of such a message, the reason that it will have there."}
      - {name: settled_at, data_type: timestamp, description: "When the verdict took effect (UTC): released_at, bypassed_at or failed_at of the outlets; of an attempt, when its outcome was reported. Null while pending."}
      - {name: release_position, data_type: bigint, description: "Place in the order of release within the sequence: 1, 2, 3 …; also of what is ready and only waits for a tick or an outcome."}
      - {name: late_by_ms, data_type: bigint, description: "Of a late message, how long after the first release of the highest number released up to then it arrived, in milliseconds."}
      - {name: blocked_by, data_type: bigint, description: "Of a pending message, the number that it waits for."}
      - {name: blocked_count, data_type: bigint, description: "How many messages of its sequence wait for the same."}
      - {name: held_ms, data_type: bigint, description: "Of a pending message, the batch's clock − its effective arrival, in milliseconds."}
      - {name: due_at, data_type: timestamp, description: "When a pending message leaves if nothing more arrives (UTC); null if only a message, an outcome or an action can free it. Of input, when it counts; of course, when the next attempt is sent by itself."}
      - {name: waits_until, data_type: timestamp, description: "Of pending and fill, when it is ready (UTC); null if that is not known. Of left, when its session ends."}
      - {name: baking_since, data_type: timestamp, description: "Since when the number of a pending message bakes (UTC), where that is before its own effective arrival (duplicates: replace)."}
      - {name: is_ready, data_type: boolean, description: "Of pending and fill, whether nothing about it is decided any more: it leaves at due_at."}
      - {name: ready_at, data_type: "struct", description: "The moment at which it became ready (row moment)."}
      - {name: key_value, data_type: "struct", description: "The key, where it has no bigint of its own (row key_value); of a state, its threshold."}
      - {name: last_key_value, data_type: "struct", description: "Of a state, its last key, likewise."}
      - {name: head, data_type: "struct", description: "How a sequence stands (row sequence_state), of head, state and closed."}
      - {name: gap, data_type: "struct", description: "A range of numbers that the sequence went on without (row skipped_range), of gap and closed."}
      - {name: claim, data_type: "struct", description: "What identifies a message to claims, and whether it is one (row claim)."}
      - {name: is_stand_in, data_type: boolean, description: "Whether it stands in for a number that is missing (on_gap: stand_in)."}
      - {name: attempt, data_type: "struct", description: "An attempt at a delivery, or what else is known of one (row attempt)."}
      - {name: input, data_type: "struct", description: "A delivery or an action as it came, all of it text (row input)."}
      - {name: batch, data_type: "struct", description: "The batch (row batch): number, clock, what it took in, its order groups as JSON; of batch and current."}
      - {name: body_hash, data_type: bigint, description: "Hash of the body (xxhash64), by which conflicting duplicates are recognized; only there with resequencer__subscriptions."}
      - {name: batch_id, data_type: bigint, description: "Batch that wrote the row, 1, 2, 3 …; 0 for current."}
      - {name: disposition, data_type: string, description: "What the row is: the table above. First of the two partition columns.", data_tests: [not_null]}
      - {name: batch_group, data_type: bigint, description: "The newest batch of those whose rows lie together (resequencer__tidy_every); 0 for current. The second partition column."}

unit_tests:
  - name: resequencer__ledger__one_commit
    model: resequencer__ledger
    config: {enabled: "{{ var('resequencer__all_features', false) and var('resequencer__subscriptions', none) is none }}"}
    description: The first run writes what its entries, its deliveries and its batch come to. What decides about them are the steps before, each with tests of its own.
    overrides:
      macros:
        is_incremental: false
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
    config: {enabled: "{{ var('resequencer__all_features', false) and var('resequencer__subscriptions', none) is none }}"}
    description: A run with nothing to decide writes no batch. It leaves its later clock beside the newest batch, and changes nothing else.
    overrides:
      macros:
        is_incremental: true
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
        - {disposition: current, batch_id: 0, batch: 'struct(1, timestamp_seconds(40), timestamp_seconds(100), timestamp_seconds(30), 3, 4, null, null, false, "{}", "x", null)'}
