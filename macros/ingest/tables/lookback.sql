{% macro survey_arrivals(after, proof) -%}
    {#- The survey_table of a table that is read in place. `intake` and `count` are as in newest_arrival. -#}
    {%- set rows = {
        'path': "''", 'known': 'bigint(' ~ after | tojson ~ ')', 'join': '',
        'filter': 'true' if after is none else comparable_cursor() ~ ' > ' ~ cursor_literal(after),
    } -%}
    {%- set survey = survey_table(settings().arrivals_relation, settings().arrivals_cursor, proof, rows) -%}
    {%- set new = survey.new.get('', {'newest': none, 'count': 0}) -%}
    {%- do return(dict(survey, intake=new.newest, count=new['count'])) -%}
{%- endmacro %}

{% macro find_late_rows(batch, survey) -%}
    {#-
        Looks for unread table rows at or below the previous run's position.
        Returns these batch fields (docs/decisions/0019-looking-back.md):
          looks_back       whether any such row must be decided; otherwise the ledger is compiled without these steps
          lowest, highest  the range of positions with such rows (1, 0 if there are none)
          since            the first batch that can have read a row at or above `lowest`
          has_finds        for a rebuild or an earlier batch: rows were found late, and their batch is recorded
          found            how many such rows this batch loads
          newest_found_us  their newest arrival
    -#}
    {%- set records, ledger = readable_relation(compared_records()), model_relation('resequencer__ledger') -%}
    {%- set has_finds = batch.is_rebuild and has_recorded_late_rows(ledger) -%}
    {%- set fields = {'looks_back': has_finds, 'has_finds': has_finds, 'lowest': 1, 'highest': 0, 'since': 0, 'found': 0} -%}

    {%- set distances = [] if batch.arrivals_from is none else [none] if batch.is_rebuild else survey.distances -%}
    {%- if distances and records is none -%}{%- do return(dict(fields, arrivals_proof=none)) -%}{%- endif -%}
    {%- for distance in distances if not (survey.late_count and fields.found >= survey.late_count) -%}
        {%- set window = {'lowest': none, 'since': 0} if batch.is_rebuild else _lookback_window(ledger, batch, distance, survey) -%}
        {%- set both = present_and_known_rows(dict(batch, highest=batch.arrivals_from, **window), records) -%}
        {%- for late in late_rows_by_partition(both, 'facts.arrival') -%}
            {%- do fields.update(
                looks_back=true, lowest=late.lowest, highest=late.highest, since=window.since, found=late['count'],
                newest_found_us=late.newest_us
            ) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(dict(fields, arrivals_proof=survey.proof)) -%}
{%- endmacro %}

{% macro compared_records() -%}
    {#- The view whose rows are like the ledger's, before a ruleset routes them. -#}
    {%- do return('int_resequencer__forwarded' if forwarding_rules() else 'stg_resequencer__records') -%}
{%- endmacro %}

{% macro has_recorded_late_rows(ledger) -%}
    {%- do return(run_query('select 1 from ' ~ ledger ~ " where disposition = 'found' limit 1").rows | length > 0) -%}
{%- endmacro %}

{% macro _lookback_window(ledger, batch, distance, survey) -%}
    {#-
        The positions from which a run looks for late rows: {lowest, since}. `lowest` is none if there is no limit.
        A batch that ends below the window has no row in it. The rows of batches that resequencer__retain has removed are unknown.
    -#}
    {%- set limit = lookback_distance() if distance is none else distance -%}
    {#- Only a scan shows the table's lowest position. The ledger's rows below it have expired. -#}
    {%- set lowest = survey.proof.lowest if limit is none and not survey.late_count else position_below(batch.arrivals_from, limit) -%}
    {%- set query -%}
        select
            max(if(batch.arrivals_to is null or batch.arrivals_to < {{ lowest | tojson }}, batch.number, 0)) + 1 as since,
            greatest({{ lowest | tojson }}, if(min(batch.number) > 1, min_by(batch.arrivals_from, batch.number) + 1, null)) as lowest
        from {{ ledger }}
        where disposition = 'batch'
    {%- endset -%}
    {%- do return(first_row(query)) -%}
{%- endmacro %}

{% macro present_and_known_rows(batch, records) -%}
    {#- The rows of the table and of the ledger in a batch's window, in the form of `both` in comparison.sql. -#}
    {%- set unkeyed = settings().rulesets | selectattr('key_type', 'eq', 'arrival') | map(attribute='name') | list -%}
    {%- set has_ids = not execute or fields_behind(['message_id'], record_fields()) -%}
    {%- set faults = ['undecodable', 'no_arrival_time', 'missing_sequence_id', 'missing_key', 'invalid_key'] -%}
    select
        '' as path, intake, bigint({{ batch.highest }}) as known, sign, place, batch,
        struct(
            -- A generated id changes with each edit.
            if({{ 'message_id = ' ~ generated_message_id('sequence_id, sort_key, body, intake, place') if has_ids else 'true' }},
                null, message_id) as id,
            sequence_id as sequence,
            {{ 'if(ruleset in ' ~ sql_texts(unkeyed) ~ ', null, sort_key)' if unkeyed else 'sort_key' }} as key,
            arrived_at as arrival, xxhash64(map_entries(properties), body) as contents, md5(raw_record) as text, is_failure
        ) as facts
    from (
        with in_window as (select * from {{ records }} where {{ _lookback_filter(batch) }})
        select
            1 as sign, intake, place, null as batch, ruleset, message_id,
            if(undecodable is null and arrived_at is not null, {{ by_ruleset('group') }}, null) as sequence_id,
            {{ by_ruleset('key') }} as sort_key, arrived_at, properties, body, raw_record, false as is_failure
        from ({{ matched_rows('in_window') }})
        union all
        select
            -1, intake, place, coalesce(ingest, 0), ruleset, message_id, sequence_id, sort_key,
            arrived_at, properties, body, raw_record, disposition = 'failure' and reason in {{ sql_texts(faults) }}
        from {{ ledger_relation(for_rebuild=true) }}
        where {{ known_rows_filter(batch) }}
    )
{%- endmacro %}

{% macro known_rows_filter(batch) -%}
    {#- A condition for the ledger rows that represent a table row at the positions that find_late_rows checks. -#}
    intake <= {{ batch.highest }}
    {%- if batch.lowest is not none %}
    and intake >= {{ batch.lowest }}
    {%- endif %}
    and (
        (disposition in ('released', 'bypass', 'failure', 'nohit') and batch_group >= {{ batch.since }})
        or (disposition = 'pending' and batch_group = {{ batch.number - 1 }})
    )
{%- endmacro %}

{% macro present_and_read_rows(batch, read=none) -%}
    {#- A query of the positions of the table's rows, with 1 in `counted`, and of the rows that the ledger or the query `read` has, with -1. -#}
    {%- set checked = settings() -%}
    select {{ cursor_as_bigint(checked.arrivals_cursor, record_fields()) }} as intake, 1 as counted
    from {{ checked.arrivals_relation }}
    where {{ _lookback_filter(batch, comparable_cursor()) }} and not ({{ lacks_cursor(checked.arrivals_cursor, record_fields()) }})
    union all
    select intake, -1 from {{ '(' ~ read ~ ')' if read else ledger_relation(for_rebuild=true) ~ ' where ' ~ known_rows_filter(batch) }}
{%- endmacro %}

{% macro _lookback_filter(batch, cursor='intake_cursor') -%}
    {#- A condition on a table's cursor for the positions that find_late_rows checks. -#}
    {{ cursor }} <= {{ cursor_literal(batch.highest) }}
    {%- if batch.lowest is not none %} and {{ cursor }} >= {{ cursor_literal(batch.lowest) }}{% endif %}
{%- endmacro %}

{% macro late_rows_filter(batch) -%}
    {#-
        SQL over intake_cursor for the range of positions that can hold rows found late.
        Earlier batches may have found them anywhere.
    -#}
    {%- if batch.has_finds -%}
        intake_cursor <= {{ cursor_literal(batch.arrivals_to) }}
    {%- else -%}
        {{ _lookback_filter(batch) }}
    {%- endif -%}
{%- endmacro %}

{% macro recorded_late_rows(batch) -%}
    {#-
        A query of the rows that earlier batches found late: intake, fingerprint, and the number of the batch that found them.
        A rebuild and resequencer__batch need this.
    -#}
    (
        select intake, detail as fingerprint, batch_id as number
        from {{ ledger_relation(for_rebuild=true) }}
        where {{ "disposition = 'found'" if batch.has_finds else 'false' }}
    )
{%- endmacro %}
