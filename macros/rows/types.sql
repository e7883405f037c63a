{% macro row_fields() -%}
    {#- All row types: row -> field -> type. The result of _ledger_row_types is cached. -#}
    {%- do return(cached('row_fields', _ledger_row_types, [has_subscriptions(), ledger_has_passthrough()])) -%}
{%- endmacro %}

{% macro _ledger_row_types(with_subscriptions, with_passthrough) -%}
    {#-
        The result of `row_fields`: row -> field -> type. A type in braces is a row defined above it. Names that end in _us are microseconds
        since 1970.
          moment          A position in the total order of events (docs/decisions/0004-moments.md): effective arrival (us), ingest number,
                          arrived_at (arrived_us), file or cursor (intake), and place in the file. A report sorts before or after the
                          arrivals of its time. A timer sorts before all of them.
          key_value       A key that is not a bigint. It has one or two parts (key_part), each in the field for its type.
          waiting         A message in the drop fold that is not ready yet. `others` holds its duplicates, or the messages that it replaced.
          removed         A message that the drop fold took out of the ordering, with the reason.
          suspension      The gap that suspends a sequence, from its first position to the waiting position above it.
          resumed         The end of a suspension, with the position and the time from which the sequence had waited.
          reached         The drop fold's threshold, and the gap that stops it.
          claim           A message's identity for claims, and whether the message is a claim.
          skipped_range   Numbers below the threshold that have not arrived. `state` is skipped, filled, stood_in, unasked (below the first
                          release of start: auto) or forgotten (older than max_skipped_ranges, so everything below its end counts as
                          skipped).
          input           An outcome or action as it arrived, with all fields as text. routed_input adds the fields for subscriptions.
          report          A validated outcome or action (`what`). Its moment comes first, so reports sort by it. `fingerprint` identifies an
                          outcome among those of its message. from_number and to_number are the numbers that an action names.
          heard           A summary of the reports for a message, sent or not. is_failing: the last attempt failed and left it unsettled.
                          is_over: it is finished. is_again: it was resent after that.
          course          The delivery state of a message. `attempt` is the newest attempt, and `sent` is its send moment (null if not sent
                          yet). is_open: its outcome is awaited. is_settled: nothing waits for it any more. is_failed: its failure blocks
                          the sequence. `due` is the time of its next automatic attempt. final_at is when its last failure ended the
                          sequence (on_failure: terminate). `ended` is when its epoch was ended before its last number. `waiting` holds
                          outcomes that wait for the message to be sent, or failures that wait for an attempt to end. `counted` holds the
                          fingerprints of applied and waiting outcomes.
          hold            The period in which a message blocks later ones: until it is settled if deliveries are acknowledged, and otherwise
                          from its first failure. `acted` holds the moments of the actions on it. ends_before counts the sequence-ending
                          actions before its arrival, because such an end releases the holds of earlier messages.
          attempt         A delivery attempt or another delivery fact. `fact` is flight (sent, outcome awaited), course (tracked, no attempt
                          in flight), attempt (settled or replaced), dead_letter, applied or rejected (an outcome or action, with reason and
                          detail), or input (later than the clock). input, input_intake and input_place identify the input that ended the
                          attempt or was rejected.
          followed        A tracked item other than the run's entries. `kind` is reported (one report for a message), carried (a message of
                          an earlier run), asked (one action on a sequence) or aside (an input that is rejected or later than the clock).
          delivery_state  The carried delivery state of a sequence. `waiting` counts the ready messages that wait. `awaited` is the number
                          of the message whose outcome they wait for, if is_awaiting. `stops` lists the failed messages that block the
                          sequence, lowest first. `ended` is an end before the last number: when, at which message's failure
                          (release_position) and how (ended_by). `passed` is the highest position that was released by then.
          sequence_state  The carried state of a sequence, apart from its messages and ranges. `threshold` is the highest ready number, and
                          left_threshold is the highest released one. last_position is the last release position. newest_number is the
                          latest value of a wrapping counter, or the highest number assigned in arrival order. suspended_at is the number at
                          which the sequence waits for a decision. suspended_by is the number above that gap. suspends_us is the past or
                          future start of the suspension. begins_at is the first expected number, if an operator or a restart set it.
                          first_us is the first arrival, and arrived_us is the latest. `gate` is the delivery state. `reference` is the
                          highest number that later ones are compared with. restarted_us is the time of the sender's restart.
                          bypassed_in_a_row counts the most recent consecutive bypassed arrivals. given_up_to is the highest number that was
                          still held when the sequence ended, and was never released.
          link            The link of a message that names its predecessor. linked_by is span_to or previous. `first` is the first number
                          that it covers. All numbers up to `needs` must be released or given up before it.
                          int_resequencer__linked_ready_times adds why it is bypassed (reason), how many numbers it settles (settles), how
                          many only it covers (covers), and on the anchor entry the ranges that were given up (ranges).
          extras          The fields of an entry that a new message does not have. For a number that will never arrive, filled_by is skip or
                          gap_fill, and was_met is whether it arrived anyway. ready_moment and release_position belong to a message that was
                          ready in an earlier run. session_end_us belongs to a message that is held in a session or awaits confirmation.
                          baking_since_us is the start of its number's bake time, if it replaced another message. removed_at is when it was
                          dropped, or was replaced by a message that was later dropped. original_arrival is its real arrival, if a restart
                          moved the effective one. compared_with is the highest position of its epoch after this batch, from the restart
                          fold. is_first_of_id: its id has not been seen within unique_ids. is_candidate: an earlier run left it awaiting
                          confirmation. ends_at is when a restart of its sender ends its epoch. closes_at is the same moment, for a message
                          that is released then at the latest. resumes_at is the end of a suspension, for a message whose deadline falls
                          then.
          event           An input of the restart fold (int_resequencer__restarts_folded): a message, a filled number, an action, an outcome
                          or the clock. The fold sets stands_at (its effective moment), `opens` (why it opens an epoch) and judged_as
                          (refuted or opens for a candidate, confirmed for a message of the epoch that just began).
          held            A message or filled number that waits in the restart fold. It covers the positions from `first` to `position`. It
                          follows once everything below follows_from is ready (null: at once). body_hash and came_us are null for a filled
                          number.
          comparison      A sequence's state in the restart fold. ended_us is when its epoch ended. came, came_up_to and missing record the
                          numbers that have arrived. `candidate` awaits confirmation until stops_us at the latest. `subject` is the event
                          being judged. last_us is the start of the inactivity. `failing` lists the messages with unsettled failed
                          deliveries.
          batch           One run. Its bounds exclude _from and include _to. begins_anew: sequences have been reset. order_groups is JSON.
                          arrivals_by is the kind of its positions (batch_position_kind). arrivals_version is no longer filled.
                          arrivals_proof is JSON (survey_table).
          ledger          The ledger's columns. The partition columns come last, apart from the optional passthrough. `epoch` is null for
                          unordered messages. key_value is a message's key or a state's threshold, and last_key_value is a state's last key.
                          waits_until is when a pending message becomes ready. A ready message (is_ready) is final, and is released at
                          due_at. batch_group is the newest of the batches that share the row's partition.
    -#}
    {%- set rows = {
        'moment': {'us': 'bigint', 'ingest': 'bigint', 'arrived_us': 'bigint', 'intake': 'bigint', 'place': 'bigint'},

        'key_part': {'double': 'double', 'decimal': 'decimal(38, 18)', 'string': 'string'},
        'key_value': {'first': '{key_part}', 'second': '{key_part}'},
        'removed': {'arrival_moment': '{moment}', 'reason': 'string', 'removed_at': '{moment}'},
        'waiting': {
            'position': 'bigint', 'arrival_moment': '{moment}', 'deadline_us': 'bigint', 'dedupe_id': 'string', 'body_hash': 'bigint',
            'is_fill': 'boolean',
            'others': 'array<{removed}>',
        },
        'suspension': {'from_position': 'bigint', 'below_position': 'bigint'},
        'resumed': {'arrival_moment': '{moment}', 'from_position': 'bigint', 'since_us': 'bigint'},
        'reached': {'threshold': 'bigint', 'suspension': '{suspension}'},
        'claim': {'id': 'string', 'is_claim': 'boolean'},
        'skipped_range': {
            'range_start': 'bigint', 'range_end': 'bigint', 'state': 'string', 'detected_us': 'bigint', 'blocking_us': 'bigint'
        },
        'input': {
            'message_id': 'string', 'outcome': 'string', 'detail': 'string', 'attempt': 'string', 'consumer': 'string',
            'begun_at': 'string',
            'action_id': 'string', 'action': 'string', 'ruleset': 'string', 'sequence_id': 'string', 'from_number': 'string',
            'to_number': 'string',
            '`by`': 'string', 'why': 'string', '`at`': 'string',
        },
        'routed_input': {
            'message_id': 'string', 'message_uid': 'string', 'outcome': 'string', 'detail': 'string', 'attempt': 'string',
            'consumer': 'string',
            'begun_at': 'string', 'action_id': 'string', 'action': 'string', 'ruleset': 'string', 'sequence_id': 'string',
            'from_number': 'string',
            'to_number': 'string', '`by`': 'string', 'why': 'string', '`at`': 'string', 'subscription': 'string', 'instance_uid': 'string',
            '`values`': 'map<string,string>', 'process_id': 'string', 'resumable': 'string', 'error_code': 'string',
            'error_description': 'string',
            'from_at': 'string', 'to_at': 'string',
        },
        'report': {
            'moment': '{moment}', 'what': 'string', 'fingerprint': 'string', 'from_number': 'bigint', 'to_number': 'bigint',
            'at_us': 'bigint',
            'intake': 'bigint', 'place': 'bigint', 'input': '{input}',
        },
        'heard': {'attempts': 'bigint', 'is_failing': 'boolean', 'is_over': 'boolean', 'is_again': 'boolean'},

        'course': {
            'release_position': 'bigint', 'attempt': 'bigint', 'sent': '{moment}', 'is_open': 'boolean', 'is_settled': 'boolean',
            'settled_at': '{moment}',
            'is_failed': 'boolean', 'failed_at': '{moment}', 'is_dead': 'boolean', 'due': '{moment}', 'final_at': '{moment}',
            'ended': '{moment}',
            'waiting': 'array<{report}>', 'counted': 'array<string>', 'heard': '{heard}',
        },
        'hold': {
            'release_position': 'bigint', 'epoch': 'bigint', 'intake': 'bigint', 'place': 'bigint', 'ends_before': 'bigint',
            'holds_from': '{moment}',
            'holds_until': '{moment}', 'settled_at': '{moment}', 'final_at': '{moment}', 'acted': 'array<{moment}>',
        },
        'attempt': {
            'fact': 'string', 'reason': 'string', 'number': 'bigint', 'intake': 'bigint', 'place': 'bigint', 'message_id': 'string',
            'ruleset': 'string',
            'epoch': 'bigint', 'attempt': 'bigint', 'sent_us': 'bigint', 'outcome': 'string', 'at_us': 'bigint', 'detail': 'string',
            'input': '{input}',
            'input_intake': 'bigint', 'input_place': 'bigint', 'course': '{course}',
        },
        'followed': {
            'kind': 'string', 'epoch': 'bigint', 'intake': 'bigint', 'place': 'bigint', 'number': 'bigint', 'message_id': 'string',
            'ruleset': 'string',
            'course': '{course}', 'report': '{report}', 'aside': '{attempt}', 'raw_record': 'string',
        },
        'delivery_state': {
            'waiting': 'bigint',
            'awaited': 'bigint',
            'is_awaiting': 'boolean',
            'stops': 'array<struct<release_position: bigint, number: bigint, reason: string>>',
            'ended': 'struct<moment: {moment}, release_position: bigint, ended_by: string>', 'passed': 'bigint', 'completed_at': '{moment}',
            'last_activity_us': 'bigint', 'expires_us': 'bigint',
        },

        'sequence_state': {
            'threshold': 'bigint', 'left_threshold': 'bigint', 'threshold_released_us': 'bigint', 'threshold_ids': 'array<string>',
            'first_number': 'bigint', 'lowest_held': 'bigint', 'highest_received': 'bigint', 'last_number': 'bigint', 'last_us': 'bigint',
            'last_ingest': 'bigint', 'last_arrived_us': 'bigint', 'last_intake': 'bigint', 'last_place': 'bigint',
            'received_count': 'bigint',
            'released_count': 'bigint', 'duplicate_count': 'bigint', 'late_count': 'bigint', 'settled_numbers': 'bigint',
            'pending_count': 'bigint',
            'closed_us': 'bigint', 'updated_us': 'bigint', 'newest_number': 'bigint', 'last_position': 'bigint',
            'given_up_places': 'bigint', 'suspended_at': 'bigint', 'suspended_by': 'bigint',
            'suspends_us': 'bigint', 'begins_at': 'bigint', 'first_us': 'bigint', 'gate': '{delivery_state}', 'reference': 'bigint',
            'arrived_us': 'bigint', 'restarted_us': 'bigint', 'bypassed_in_a_row': 'bigint', 'given_up_to': 'bigint',
            'pending_numbers': 'bigint', 'skipped_count': 'bigint',
            'declarations': 'array<string>',
        },

        'link': {
            'linked_by': 'string', 'first': 'bigint', 'needs': 'bigint', 'reason': 'string', 'settles': 'bigint', 'covers': 'bigint',
            'was_held': 'boolean',
            'ranges': 'array<{skipped_range}>',
        },
        'extras': {
            'state': '{sequence_state}', 'skipped': '{skipped_range}', 'last_key_value': '{key_value}', 'claim': '{claim}',
            'filled_by': 'string',
            'was_met': 'boolean', 'ready_moment': '{moment}', 'release_position': 'bigint', 'session_end_us': 'bigint',
            'baking_since_us': 'bigint', 'removed_at': '{moment}', 'original_arrival': '{moment}',
            'compared_with': 'struct<position: bigint, declarations: array<string>>',
            'is_first_of_id': 'boolean', 'is_candidate': 'boolean', 'closes_at': '{moment}',
            'resumes_at': '{moment}', 'ends_at': '{moment}', 'link': '{link}',
        },

        'event': {
            'arrival_moment': '{moment}', 'action': 'string', 'position': 'bigint', 'deadline_us': 'bigint', 'is_last': 'boolean',
            'total': 'bigint',
            'body_hash': 'bigint', 'to_position': 'bigint', 'width': 'bigint', 'previous': 'bigint', 'of_message': 'string',
            'stands_at': '{moment}', 'judged_as': 'string', 'number': 'bigint', 'announced': 'bigint', 'is_refused': 'boolean',
            'is_too_far': 'boolean', 'opens': 'string',
        },
        'held': {
            'position': 'bigint', 'first': 'bigint', 'follows_from': 'bigint', 'deadline_us': 'bigint', 'body_hash': 'bigint',
            'came_us': 'bigint'
        },
        'comparison': {
            'threshold': 'bigint', 'last_position': 'bigint', 'held': 'array<{held}>',
            'openings': 'array<struct<opened_at: {moment}, begins_at: bigint, opened_by: string>>',
            'placed': 'array<struct<arrival_moment: {moment}, moved_to: {moment}, number: bigint, rejected_as: string>>',
            'begins_at': 'bigint', 'reference': 'bigint', 'ended_us': 'bigint', 'has_begun': 'boolean', 'last_us': 'bigint',
            'arrived_us': 'bigint',
            'came': 'array<bigint>', 'came_up_to': 'bigint', 'missing': 'array<struct<range_start: bigint, range_end: bigint>>',
            'candidate': '{event}', 'subject': '{event}', 'stops_us': 'bigint', 'failing': 'array<string>',
            'declarations': 'array<string>',
        },

        'batch': {
            'number': 'bigint', 'clock': 'timestamp', 'last_clock': 'timestamp', 'previous_clock': 'timestamp', 'arrivals_from': 'bigint',
            'arrivals_to': 'bigint', 'inputs_from': 'bigint', 'inputs_to': 'bigint', 'begins_anew': 'boolean', 'order_groups': 'string',
            'arrivals_by': 'string', 'arrivals_version': 'bigint', 'arrivals_proof': 'string',
            'routed_from': 'bigint', 'routed_to': 'bigint',
        },

        'ledger': {
            'ruleset': 'string', 'order_group': 'string', 'sequence_id': 'string', 'epoch': 'bigint', 'message_id': 'string',
            'sequence_number': 'bigint', 'sort_key': 'string', 'arrived_at': 'timestamp', 'effective_arrived_at': 'timestamp',
            'ingest': 'bigint',
            'intake': 'bigint', 'place': 'bigint', 'is_last': 'boolean', 'sequence_total': 'bigint', 'linked_number': 'bigint',
            'message_type': 'string',
            'properties': 'map<string,string>', 'body': 'string', 'raw_record': 'string', 'reason': 'string', 'detail': 'string',
            'rejection_outlet': 'string', 'rejection_reason': 'string', 'settled_at': 'timestamp', 'release_position': 'bigint',
            'late_by_ms': 'bigint', 'blocked_by': 'bigint', 'blocked_count': 'bigint', 'held_ms': 'bigint', 'due_at': 'timestamp',
            'waits_until': 'timestamp', 'baking_since': 'timestamp', 'is_ready': 'boolean', 'ready_at': '{moment}',
            'key_value': '{key_value}', 'last_key_value': '{key_value}',
            'head': '{sequence_state}', 'gap': '{skipped_range}', 'claim': '{claim}', 'is_stand_in': 'boolean', 'attempt': '{attempt}',
            'input': '{input}', 'batch': '{batch}', 'body_hash': 'bigint', 'batch_id': 'bigint', 'disposition': 'string',
            'batch_group': 'bigint',
        },
    } -%}
    {%- if not with_subscriptions -%}
        {%- do [rows.batch.pop('routed_from'), rows.batch.pop('routed_to'), rows.ledger.pop('body_hash')] -%}
    {%- endif -%}
    {%- do rows.ledger.update({'passthrough': 'map<string,string>'}) if with_passthrough -%}
    {%- set resolved = resolve_row_types(rows) -%}
    {%- for row, fields in messagebox_row_types(resolved.routed_input).items() -%}{%- do resolved.update({'box_' ~ row: fields}) -%}{%- endfor -%}
    {%- do return(resolved) -%}
{%- endmacro %}

{% macro row_type(row) -%}
    {#- The SQL type of a row (row_fields). -#}
    {%- do return('struct<' ~ row_fields()[row].items() | map('join', ': ') | join(', ') ~ '>') -%}
{%- endmacro %}

{% macro resolve_row_types(rows_) -%}
    {#- Resolves row types: row -> field -> type. A type in braces refers to a row defined above it. -#}
    {%- set resolved, types = {}, {} -%}
    {%- for row, fields in rows_.items() -%}
        {%- set types_of_row, texts = {}, [] -%}
        {%- for field, type in fields.items() -%}
            {%- do types_of_row.update({field: type.format(**types)}) -%}
            {%- do texts.append(field ~ ': ' ~ types_of_row[field]) -%}
        {%- endfor -%}
        {%- do resolved.update({row: types_of_row}) -%}
        {%- do types.update({row: 'struct<' ~ texts | join(', ') ~ '>'}) -%}
    {%- endfor -%}
    {%- do return(resolved) -%}
{%- endmacro %}

{% macro ledger_dispositions() -%}
    {#-
        The kinds of ledger rows. `kept` rows stay forever, or until resequencer__retain has passed. Every batch rewrites `carried` rows.
        Those among them that take part in the ordering are `entries`. The others track deliveries.
    -#}
    {%- do return({
        'kept': [
            'released', 'bypass', 'failure', 'nohit', 'closed', 'state', 'attempt', 'dead_letter', 'applied', 'rejected', 'batch', 'found',
            'missed', 'seen', 'raised'
        ],
        'entries': ['pending', 'head', 'gap', 'claim', 'left', 'fill'],
        'carried': ['pending', 'head', 'gap', 'claim', 'left', 'fill', 'flight', 'course', 'input'],
    }) -%}
{%- endmacro %}

{% macro input_row_name() -%}
    {#- The row type (row_fields) of a delivery or an action. With subscriptions it has more fields. -#}
    {%- do return('input' if settings().subscriptions is none else 'routed_input') -%}
{%- endmacro %}
