{% macro log_new_work() -%}
    {#-
        Logs as JSON whether a run would find work. Continuous mode (resequencer follow) calls this operation. It writes
        nothing, and reads no records except the new ones of a topic.
          marks   per input setting, a text that changes when new data lands (_input_fingerprint)
          is_due  whether a timer has expired
        is_due uses the current time, less resequencer__max_lag. Any other clock moves only when data lands, or never.
    -#}
    {%- if execute -%}
        {%- do log({'marks': _input_fingerprints(), 'is_due': _is_work_due()} | tojson, info=true) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _input_fingerprints() -%}
    {#- The fingerprint of each input, by the name of its setting. -#}
    {%- set checked = settings() -%}
    {%- set table = checked.arrivals_relation -%}
    {%- set arrivals = {'relation': table} if table is not none else checked.landing -%}
    {%- set marks = {'arrivals': _input_fingerprint(arrivals, checked.arrivals_cursor)} -%}

    {#- Subscriptions in a table or in files are an input too. -#}
    {%- for name in ['deliveries', 'actions', 'counter', 'subscriptions'] if checked[name] is mapping -%}
        {%- set input = checked[name] -%}
        {%- do marks.update({name: _input_fingerprint(input, input.get('cursor'))}) -%}
    {%- endfor -%}
    {%- do return(marks) -%}
{%- endmacro %}

{% macro _is_work_due() -%}
    {#- Whether a timer has expired, or the ledger has a backlog. -#}
    {%- set checked = settings() -%}
    {%- set ledger = uncached_model_relation('resequencer__ledger') -%}
    {%- set requests = uncached_model_relation('int_resequencer__resend_requests')
        if checked.resend is not none else none -%}
    {%- set last = previous_batch(ledger) -%}
    {%- set routed = newest_messagebox_batch() if has_subscriptions() else none -%}
    {#- A run always follows the first check, and migrates an old ledger. -#}
    {%- set last = none if is_format_1(last) else last -%}

    {%- set timers = [] -%}
    {%- do timers.append(due_times(ledger, last)) if last is not none -%}
    {%- do timers.append(_messagebox_due_times(routed.number)) if routed is not none -%}
    {%- do timers.append(_resend_due_times(requests)) if requests is not none -%}
    {%- set lag_us = {'now': 0, 'newest': checked.max_lag_us}.get(clock_choice(uncached_model_relation)) -%}
    {%- set first_due -%}
        select 1
        from ({{ timers | join(' union all ') }}) as moments (us)
        where us <= unix_micros(current_timestamp()) - {{ lag_us }}
        limit 1
    {%- endset -%}

    {%- set due = run_query(first_due).rows if timers and lag_us is not none else [] -%}
    {%- do return(due | length > 0 or (last is not none and has_backlog(ledger, last.number))) -%}
{%- endmacro %}

{% macro _messagebox_due_times(number) -%}
    select moment.us
    from {{ messagebox_relation() }}
    where disposition in ('after_clock', 'input') and batch_group = {{ number }}
{%- endmacro %}

{% macro _resend_due_times(requests) -%}
    select next_attempt_us
    from {{ requests }}
    where disposition = 'open' and status <> 'given_up'
{%- endmacro %}

{% macro _input_fingerprint(input, cursor=none) -%}
    {#-
        A text that changes when data lands in an input (input_setting, landing_setting). It is computed without reading
        old data.
          files            the count, names, sizes and times of the visible files
          topics           the end offsets
          Delta tables     the version
          other relations  the row count and the highest cursor, or a checksum for a view with format: delta
    -#}
    {%- set relation = delta_relation(input) if input.get('format') == 'delta' else input.get('relation') -%}
    {%- if relation is not none -%}
        {%- do return(_relation_fingerprint(input, relation, cursor)) -%}
    {%- endif -%}
    {%- do return(_topic_fingerprint(input) if input.format == 'kafka' else _files_fingerprint(input)) -%}
{%- endmacro %}

{% macro _files_fingerprint(input) -%}
    {%- set place = landing_place(input) -%}
    {%- set query -%}
        select
            concat_ws(' ', 'files', count(*), bit_xor(xxhash64(file_path, file_size, file_modified_us, state))) as mark
        from ({{ landing_listing(input, place) }})
        where state <> 'hidden'
    {%- endset -%}

    {%- set marks = listing_rows(input, place, query) -%}
    {%- do return('files 0' if marks is none else marks[0][0]) -%}
{%- endmacro %}

{% macro _topic_fingerprint(input) -%}
    {%- set arrivals = uncached_model_relation('resequencer__arrivals') -%}
    {%- set offsets = kafka_offsets(arrivals) -%}
    {%- for range in new_kafka_ranges(arrivals, input) -%}
        {%- do offsets.setdefault(range.topic, {}).update({range.partition: range.next}) -%}
    {%- endfor -%}
    {%- do return('offsets ' ~ tojson(offsets, sort_keys=true)) -%}
{%- endmacro %}

{% macro _relation_fingerprint(input, relation, cursor) -%}
    {%- set version = table_version(relation) -%}
    {%- if version is not none -%}
        {%- do return('version ' ~ version) -%}
    {%- endif -%}

    {#- A session keeps the file listing of a Parquet or CSV table, also below a view. -#}
    {%- do run_query('refresh table ' ~ relation) -%}

    {%- set query -%}
        {%- if input.get('format') == 'delta' -%}
        select concat_ws(' ', 'rows', count(*), sum(hash({{ as_json('struct(*)') }})))
        {%- elif cursor is not none -%}
        select concat_ws(' ', 'rows', count(*), max({{ cursor }}))
        {%- else -%}
        select concat_ws(' ', 'rows', count(*))
        {%- endif %}
        from {{ relation }}
    {%- endset -%}
    {%- do return(run_query(query).rows[0][0]) -%}
{%- endmacro %}

{% macro insert_action(relation, action) -%}
    {#-
        Adds a row to a table of actions:
          dbt run-operation insert_action --args '{relation: raw.actions, action: {action_id: …}}'
    -#}
    {%- do check_lake_location() -%}

    {%- set query -%}
        insert into {{ table_name(relation) }} by name
        select
            {%- for name, value in action.items() %}
            {{ _action_field_literal(value) }} as `{{ name }}`{{ ',' if not loop.last }}
            {%- endfor %}
    {%- endset -%}
    {%- do run_query(query) -%}
{%- endmacro %}

{% macro _action_field_literal(value) -%}
    {#- A value as a SQL text, or a mapping as a map of texts. -#}
    {%- if value is mapping -%}
        map(
            {%- for key, item in value.items() %}
            {{ sql_text(key | string) }}, {{ sql_text(item | string) }}{{ ',' if not loop.last }}
            {%- endfor %}
        )
    {%- else -%}
        {{ sql_text(value | string) }}
    {%- endif -%}
{%- endmacro %}
