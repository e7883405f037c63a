{% macro plan_input_ingest() -%}
    {#-
        The deliveries and actions that this run loads, computed once: {number, has_table, sources: [{kind, input,
        files}]}. File numbers continue across sources.
    -#}
    {%- do tune_spark_for_rows(0) -%}
    {%- set checked = settings() -%}
    {%- set existing = load_relation(this) if execute else none -%}

    {#-
        Get the number before looking for new rows. If another run loads them in between, both runs then have the same
        number and conflict.
    -#}
    {%- set number = (max_partition_value(existing, 'ingest_batch') or 0) + 1 -%}

    {%- set inputs = {'delivery': checked.deliveries, 'action': checked.actions} -%}
    {%- set sources = [] -%}
    {%- for kind, input in inputs.items() if input is not none -%}
        {%- set offset = sources[-1].number + 1 if sources else 0 -%}
        {%- set files = _plan_input_files(input, existing, number, offset) if input.relation is none else [] -%}
        {%- do sources.append({'kind': kind, 'input': input, 'files': files, 'number': offset + files | length}) -%}
    {%- endfor -%}

    {%- do tune_spark_for_rows(record_estimate(sources | sum('files', start=[]))) -%}
    {%- do return({'number': number, 'has_table': existing is not none, 'sources': sources}) -%}
{%- endmacro %}

{% macro _plan_input_files(input, existing, number, offset) -%}
    {#- The new files of one source for the ingest `number`. `offset` is added to their file numbers. -#}
    {%- set listing = new_landing_files(existing, input, 'nullif(place, 9223372036854775807)') -%}
    {%- set files = flag_corrupt_files(input, choose_file_readers(input, listing)) -%}
    {%- do remember_new_files(input, files, number) -%}

    {%- for file in files -%}
        {%- do file.update({'number': file.number + offset}) -%}
    {%- endfor -%}
    {%- do return(files) -%}
{%- endmacro %}

{% macro new_input_records(source, known) -%}
    {#-
        The new rows of one source of `plan_input_ingest`. For files, these are their records, a manifest row per file,
        and an `unreadable` row per broken file. For a relation, they are the rows that are not in `known` (the table of
        inputs, or none).
    -#}
    {%- set fields = row_fields()[input_row_name()] -%}
    {%- if source.input.relation is not none %}
    {{ _input_rows_of_relation(source, fields, known) }}
    {%- else %}
    {{ _input_rows_of_files(source, fields) }}
    {%- endif %}
{%- endmacro %}

{% macro _input_rows_of_relation(source, fields, known) -%}
    select
        row_number() over (
            {{ one_partition('rows_.raw_record') }} order by rows_.record.`at` asc, rows_.raw_record asc
        ) as place,
        cast(null as string) as file_path,
        rows_.raw_record,
        cast(null as bigint) as file_size,
        rows_.record,
        cast({{ source.number }} as bigint) as file_number,
        '{{ source.kind }}' as kind
    from (
        select
            raw_record,
            {{ exact_row('raw_record', fields) }} as record
        from (select distinct {{ as_json('struct(*)') }} as raw_record from {{ source.input.relation }})
    ) as rows_
    {%- if known is not none %}
    left anti join {{ known }} as known
        on known.kind = '{{ source.kind }}' and known.raw_record = rows_.raw_record
    {#- Earlier versions kept three digits of a time without a zone. #}
    left anti join {{ known }} as cut
        on
            cut.kind = '{{ source.kind }}'
            and cut.raw_record = regexp_replace(rows_.raw_record, '(T[0-9:]{8}[.][0-9]{3})[0-9]{3}"', '$1"')
    {%- endif %}
{%- endmacro %}

{% macro _input_rows_of_files(source, fields) -%}
    {%- set json -%}
        if(records.is_readable, coalesce(records.record_json, records.raw_record), null)
    {%- endset -%}

    select
        records.place,
        records.file_path,
        records.raw_record,
        cast(null as bigint) as file_size,
        {{ exact_row(json, fields) }} as record,
        cast(files.file_number as bigint) as file_number,
        if(records.raw_record = records.file_path, 'unreadable', '{{ source.kind }}') as kind
    from ({{ landing_records(source.input, source.files) }}) as records
    inner join ({{ landing_files_relation(source.files) }}) as files on records.file_path = files.file_path
    union all
    select
        -- This table has no column for a file's modification time, so its manifest row keeps that here.
        case when kind = 'file' then file_modified_us else 9223372036854775807 end as place,
        file_path,
        file_path as raw_record,
        file_size,
        cast(null as {{ row_type(input_row_name()) }}) as record,
        cast(file_number as bigint) as file_number,
        kind
    from ({{ landing_files_relation(source.files) }}) as files
    lateral view explode(array_compact(array('file', case when not is_readable then 'unreadable' end))) kinds as kind
{%- endmacro %}

{% macro input_fault() -%}
    {#- The problem with a delivery or an action on its own, as struct(reason, detail). Null if it is valid. -#}
    case
        when kind = 'unreadable'
            then named_struct('reason', 'undecodable', 'detail', 'the file cannot be read to its end')
        when record is null or (record.`at` is null and to_json(record) = '{}')
            then named_struct('reason', 'undecodable', 'detail', 'neither a delivery nor an action')
        when kind = 'delivery' and record.message_id is null
            then named_struct('reason', 'missing_field', 'detail', 'message_id')
        when kind = 'delivery' and record.outcome is null
            then named_struct('reason', 'missing_field', 'detail', 'outcome')
        when kind = 'delivery' and record.outcome not in ('delivered', 'failed')
            then named_struct(
                'reason', 'unknown_outcome',
                'detail', concat(record.outcome, ': use delivered or failed')
            )
        when kind = 'delivery' and record.attempt is not null and {{ as_integer('record.attempt') }} is null
            then named_struct('reason', 'invalid_number', 'detail', concat('attempt: ', record.attempt))
        when kind = 'action' and record.action_id is null
            then named_struct('reason', 'missing_field', 'detail', 'action_id')
        when kind = 'action' and record.action is null
            then named_struct('reason', 'missing_field', 'detail', 'action')
        when kind = 'action'
            and record.action not in ('resume', 'resend', 'skip', 'gap_fill', 'drop', 'terminate', 'reset', 'close')
            then named_struct(
                'reason', 'unknown_action',
                'detail', concat(record.action, ': use resume, resend, skip, gap_fill, drop, terminate, reset or close')
            )
        when record.`at` is null then named_struct('reason', 'missing_field', 'detail', 'at')
        when stated_us is null
            then named_struct(
                'reason', 'no_time',
                'detail', concat(record.`at`, ': use a timestamp such as 2026-01-31T12:00:00Z')
            )
        when kind = 'action' and ruleset is null then named_struct('reason', 'missing_field', 'detail', 'ruleset')
        when ruleset not in (
            {%- for ruleset in settings().rulesets %}{{ sql_text(ruleset.name) }}{{ ', ' if not loop.last }}{% endfor -%}
        )
            then named_struct('reason', 'unknown_ruleset', 'detail', ruleset)
        {% if settings().deliveries is none -%}
        when record.action = 'resend'
            then named_struct(
                'reason', 'not_applicable',
                'detail', 'resequencer__deliveries is not set, so no outcome could be reported'
            )
        {% endif -%}
        when record.from_number is not null and {{ as_integer('record.from_number') }} is null
            then named_struct('reason', 'invalid_number', 'detail', concat('from_number: ', record.from_number))
        when record.to_number is not null and {{ as_integer('record.to_number') }} is null
            then named_struct('reason', 'invalid_number', 'detail', concat('to_number: ', record.to_number))
        when record.action in ('resend', 'skip', 'gap_fill', 'drop', 'reset') and record.from_number is null
            then named_struct('reason', 'missing_field', 'detail', 'from_number')
        when {{ as_integer('record.from_number') }} > {{ as_integer('record.to_number') }}
            then named_struct(
                'reason', 'invalid_number',
                'detail', concat('from_number ', record.from_number, ' is above to_number ', record.to_number)
            )
        when record.action in ('skip', 'gap_fill')
            and cast({{ as_integer('record.to_number') }} as decimal(20, 0))
            - {{ as_integer('record.from_number') }} >= 100000
            then named_struct(
                'reason', 'invalid_number',
                'detail', concat(
                    record.from_number, ' to ', record.to_number, ' are more than 100000 numbers: give several actions'
                )
            )
    end
{%- endmacro %}

{% macro is_for_ledger(rows_) -%}
    {#-
        Whether a delivery or an action belongs to the ledger. With subscriptions, it must name an ordered subscription
        or a ruleset, or be an action that only rulesets have.
    -#}
    {%- if settings().subscriptions is none -%}{%- do return('true') -%}{%- endif -%}
    {%- set record = rows_ ~ '.record' -%}
    {%- set names = subscription_definitions() | selectattr('is_ordered') | map(attribute='name') | list or [''] -%}

    coalesce(
        {{ record }}.ruleset is not null
        or {{ record }}.subscription in {{ sql_texts(names) }} and (
            {{ rows_ }}.kind <> 'action'
            or coalesce({{ record }}.action not in ('start', 'stop', 'enlist', 'unenlist', 'backfill'), true)
        )
        or {{ rows_ }}.kind = 'action'
            and {{ record }}.action in ('resend', 'skip', 'gap_fill', 'drop', 'reset', 'close'),
        false
    )
{%- endmacro %}

{% macro ledger_input(record) -%}
    {#- A delivery or an action in the ledger's form. An ordered subscription is treated as its ruleset. -#}
    {%- if settings().subscriptions is none -%}{%- do return(record) -%}{%- endif -%}

    case
        when {{ record }} is not null then named_struct(
            {%- for field in row_fields().input %}
            {%- if field == 'ruleset' %}
            'ruleset', coalesce({{ record }}.ruleset, {{ record }}.subscription)
            {%- else %}
            '{{ field | replace('`', '') }}', {{ record }}.{{ field }}
            {%- endif %}{{ ',' if not loop.last }}
            {%- endfor %}
        )
    end
{%- endmacro %}
