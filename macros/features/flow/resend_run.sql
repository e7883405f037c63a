{% macro plan_resend_run(ledger) -%}
    {#-
        This run of the resend requests. It is computed once, when they compile. Unit tests can override it.
          number     the run number
          has_table  whether earlier requests exist
          seen       the ledger's newest batch at the previous run, or none
          newest     the ledger's newest batch now
          clock_us   the clock of the ledger's last run, even an idle one, in microseconds since 1970
    -#}
    {%- set last = previous_batch(load_relation(ledger) if execute else none) -%}
    {%- set requests = load_relation(this) if execute else none -%}
    {%- set run = {
        'number': 1,
        'has_table': requests is not none,
        'seen': none,
        'newest': last.number if last is not none else 0,
        'clock_us': last.clock_us if last is not none else 0,
    } -%}
    {%- if requests is not none -%}
        {%- set before = run_query(
            'select cast(run_number as string), cast(ledger_batch as string) from ' ~ requests
            ~ " where disposition = 'open' and request_id is null"
        ).rows -%}
        {%- if before -%}
            {%- do run.update({'number': before[0][0] | int + 1, 'seen': before[0][1] | int}) -%}
        {%- endif -%}
    {%- endif -%}
    {%- do return(run) -%}
{%- endmacro %}

{% macro _resend_columns() -%}
    {#-
        The stored columns of the requests with their types, partition columns last. Numbers are mirrored if the sequence counts down. Times
        are microseconds since 1970.
    -#}
    {%- do return({
        'request_id': 'string',
        'ruleset': 'string',
        'sequence_id': 'string',
        'epoch': 'bigint',
        'range_start': 'bigint',
        'range_end': 'bigint',
        'is_descending': 'boolean',
        'attempt': 'bigint',
        'status': 'string',
        'requested_us': 'bigint',
        'attempted_us': 'bigint',
        'next_attempt_us': 'bigint',
        'sent_us': 'bigint',
        'settled_us': 'bigint',
        'run_number': 'bigint',
        'ledger_batch': 'bigint',
        'disposition': 'string',
        'run_group': 'bigint',
    }) -%}
{%- endmacro %}

{% macro resend_row(values) -%}
    {#- The select list of a stored request: `values` {column: expression}, null elsewhere. -#}
    {%- set columns = _resend_columns() -%}
    {%- for column in columns %}
        {{ values.get(column, 'cast(null as ' ~ columns[column] ~ ')') }} as {{ column }}{{ ',' if not loop.last }}
    {%- endfor %}
{%- endmacro %}

{% macro resend_outcomes_relation(run, inputs, ledger) -%}
    {#- The delivery outcomes of requests since the last run: message_id (the request's id), outcome (delivered, failed), at. -#}
    {%- if inputs is none or (execute and load_relation(inputs) is none) -%}
    select
        cast(null as string) as message_id,
        cast(null as string) as outcome,
        cast(null as timestamp) as at
    where false
    {%- else -%}
    select
        record.message_id,
        record.outcome,
        {{ as_utc_timestamp('record.`at`') }} as at
    from {{ inputs }}
    where
        kind = 'delivery' and {{ is_resend_request_id('record.message_id') }}
        {% if run.seen is not none -%}
        and intake > coalesce((select min(batch.inputs_from) from {{ ledger }} where disposition = 'batch' and batch_id > {{ run.seen }}), 0)
        {%- endif %}
    {%- endif -%}
{%- endmacro %}

{% macro is_resend_request_id(message_id) -%}
    {#- Whether an id is that of a resend request, and not of a message. -#}
    {{- message_id ~ " rlike '^resend-[0-9a-f]{64}$'" -}}
{%- endmacro %}
