{% macro ledger_relation(for_rebuild=false) -%}
    {#-
        The existing ledger, for steps that come before it and cannot ref() it. It has no rows before the first run. A rebuild reads only
        batches and outcomes (`for_rebuild`). The name comes from dbt's graph, so an alias or a custom schema works.
    -#}
    {%- set ledger = model_relation('resequencer__ledger') if for_rebuild or not is_full_refresh() else none -%}
    {%- do return(ledger if ledger is not none else '(select ' ~ ledger_row({}) ~ ' where false) as ledger') -%}
{%- endmacro %}

{% macro previous_batch(ledger) -%}
    {#-
        The ledger's `current` row, or none before the first run: {number, clock_us (of the last run, even an idle one), arrivals_to,
        inputs_to, begins_anew, order_groups, arrivals_by, arrivals_proof, columns (the type of the ledger's rows)}.
    -#}
    {%- if not execute or ledger is none -%}
        {%- do return(none) -%}
    {%- endif -%}
    {#- As JSON: a ledger of an older version has fewer fields, and is migrated only after the checks that read this. -#}
    {%- set current = run_query(
        'select to_json(batch), cast(unix_micros(batch.last_clock) as string), typeof(struct(*)) from ' ~ ledger
        ~ " where disposition = 'current'"
    ).rows -%}
    {%- if not current -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set batch = fromjson(current[0][0]) -%}
    {%- do return({
        'number': batch.number,
        'clock_us': current[0][1] | int,
        'arrivals_to': batch.get('arrivals_to'),
        'inputs_to': batch.get('inputs_to'),
        'begins_anew': batch.get('begins_anew', false),
        'routed_to': batch.get('routed_to'),
        'order_groups': fromjson(batch.order_groups),
        'arrivals_by': batch.get('arrivals_by'),
        'arrivals_proof': fromjson(batch.get('arrivals_proof', 'null')),
        'columns': current[0][2],
    }) -%}
{%- endmacro %}

{% macro newest_batch_number() -%}
    {#- The number of the newest batch. It reads one row in its own partition, however long the ledger's history is. -#}
    (select current.batch.number from {{ ref('resequencer__ledger') }} as current where current.disposition = 'current')
{%- endmacro %}

{% macro carried_count(ledger, previous) -%}
    {#-
        How many existing rows a batch reads: {open: the held messages, sequence states and ranges of the previous batch; closed: the states
        of closed sequences}. There are none without a previous batch.
    -#}
    {%- if previous is none -%}
        {%- do return({'open': 0, 'closed': 0}) -%}
    {%- endif -%}
    {%- set found = run_query(
        "select cast(count_if(disposition <> 'closed') as string), cast(count_if(disposition = 'closed') as string) from " ~ ledger
        ~ " where disposition = 'closed' or (disposition in " ~ sql_texts(ledger_dispositions().carried) ~ ' and batch_group = ' ~ previous
        ~ ')'
    ).rows[0] -%}
    {%- do return({'open': found[0] | int, 'closed': found[1] | int}) -%}
{%- endmacro %}

{% macro due_times(ledger, last) -%}
    {#-
        A query of the times (us, microseconds since 1970) at which the carried rows of the batch `last` (previous_batch) become due. That
        batch has already decided whatever was due by its clock. Without new input, a run has nothing to decide before the first of these
        times.
    -#}
    select
        explode(array_compact(array(
            unix_micros(case when is_ready then due_at else coalesce(waits_until, due_at) end),
            case when head.suspends_us > {{ last.clock_us }} then head.suspends_us end,
            head.gate.expires_us
        ))) as us
    from {{ ledger }}
    where disposition in ('pending', 'head', 'input', 'flight', 'course') and batch_group = {{ last.number }}
{%- endmacro %}

{% macro last_deleted_arrival() -%}
    {#- The intake position up to which batches have been dropped. It is below every position if none has. -#}
    (
        select if(min(known.batch.number) = 1, -9223372036854775808, min(known.batch.arrivals_from))
        from {{ ref('resequencer__ledger') }} as known
        where known.disposition = 'batch'
    )
{%- endmacro %}

{% macro newest_messagebox_batch() -%}
    {#- The batch fields of the MessageBox's `current` row, or none before the first run. -#}
    {%- set box = readable_relation('resequencer__messagebox') -%}
    {%- if box is none -%}{%- do return(none) -%}{%- endif -%}
    {%- set rows_ = run_query('select to_json(batch) from ' ~ box ~ " where disposition = 'current'").rows -%}
    {%- do return(fromjson(rows_[0][0]) if rows_ else none) -%}
{%- endmacro %}

{% macro is_queue_entry() -%}
    {#- SQL over resequencer__messagebox: whether the row records that a message entered the queue of an ordered subscription. -#}
    {%- do return("disposition in ('reference', 'change') and kind = 'ordered' and entered_as is not null") -%}
{%- endmacro %}

{% macro proof_of_batch(batch) -%}
    {{ sql_text(batch.arrivals_proof | tojson) if batch.get('arrivals_proof') else 'cast(null as string)' }}
{%- endmacro %}

{% macro routed_batch_fields(from_, to_) -%}
    {#-
        The fields of a batch of the ledger that only lakes with subscriptions have, as arguments of named_struct. The batch reads the
        MessageBox batches after `from_`, up to `to_`.
    -#}
    {%- if has_subscriptions() -%}, 'routed_from', cast({{ from_ }} as bigint), 'routed_to', cast({{ to_ }} as bigint){%- endif -%}
{%- endmacro %}

{% macro report_fingerprint(input) -%}
    {#-
        The identity of a delivery report within its message: outcome, time and attempt. A second report with the same identity is a
        duplicate.
    -#}
    concat_ws(' ', {{ input }}.outcome, unix_micros({{ as_utc_timestamp(input ~ '.`at`') }}), {{ input }}.attempt)
{%- endmacro %}
