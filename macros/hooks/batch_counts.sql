{% macro count_batch() -%}
    {#-
        Counts the results of this batch for `log_batch`, after the ledger's commit and before the clean-up. Skipped
        with --quiet.
    -#}
    {%- if execute and not flags.QUIET and not current_batch().is_idle -%}
        {%- set batch = current_batch() -%}
        {%- set counts = run_query(_verdict_counts(batch)).rows -%}
        {%- set new = counts | selectattr('is_new') | list -%}
        {%- do _warn_of_padded_ids(batch) if counts | selectattr('padded_count') | list -%}
        {%- do _warn_of_restarts(batch) if 'bypass' in new | map(attribute='disposition') -%}
        {%- do _warn_of_zeros(batch) if groups_without_start() and 'before_start' in new | map(attribute='reason') -%}
        {%- do warn_of_unidentified_restarts(this, batch.number) if has_mode('declared_by') -%}

        {%- set arrived = _total(new) - _total(counts | rejectattr('is_new')) -%}
        {%- set lines = ['{:,} arrived: {}'.format(arrived, _outlet_counts_text(new))] -%}
        {%- do lines.append(_landed_late_text(new)) if _total(new, 'late_count') -%}
        {%- do lines.append(_commonest_failure_text(batch)) if 'failure' in new | map(attribute='disposition') -%}
        {%- do lines.extend([note_on_quiet_clock(this, batch.number)] | select) if 'pending' in new | map(attribute='disposition') -%}

        {%- do run_cache().update(batch_counts={'batch': batch.number, 'lines': lines}) -%}
        {%- do log_progress('batch ' ~ batch.number ~ ' is committed') -%}
    {%- endif -%}
{%- endmacro %}

{% macro _verdict_counts(batch) -%}
    {#- A query of the batch's messages by outlet and reason, and of the messages that were held before. -#}
    select
        disposition,
        reason,
        batch_group = {{ batch.number }} as is_new,
        count(*) as message_count,
        count_if(landed_late_us > 0) as late_count,
        max(landed_late_us) as late_us,
        count_if(sequence_id <> trim(sequence_id)) as padded_count
    from (
        select
            *,
            case
                when unix_micros(effective_arrived_at)
                    = {{ 'null' if batch.previous is none else batch.previous_clock_us }}
                    then unix_micros(effective_arrived_at) - unix_micros(arrived_at)
            end as landed_late_us
        from {{ this }}
    )
    where
        disposition in ('released', 'bypass', 'failure', 'nohit', 'pending')
        and not coalesce(is_stand_in, false)
        and (
            batch_group = {{ batch.number }}
            or disposition = 'pending' and batch_group = {{ batch.previous or batch.number }}
        )
    group by all
    order by message_count desc, reason
{%- endmacro %}

{% macro _total(counts, column='message_count') -%}
    {%- do return(counts | map(attribute=column) | map('int') | sum) -%}
{%- endmacro %}

{% macro _outlet_counts_text(counts) -%}
    {%- set verbs = {
        'released': 'released',
        'bypass': 'bypassed',
        'failure': 'failed',
        'nohit': 'matched no ruleset',
        'pending': 'held',
    } -%}
    {%- set phrases = [] -%}

    {%- for outlet, verb in verbs.items() -%}
        {%- set of_outlet, reasons = counts | selectattr('disposition', 'eq', outlet) | list, [] -%}
        {%- for row in of_outlet if row.reason -%}
            {%- do reasons.append('{:,} {}'.format(row.message_count | int, row.reason)) -%}
        {%- endfor -%}
        {%- set details = ' (' ~ reasons | join(', ') ~ ')' if reasons else '' -%}
        {%- do phrases.append('{:,} {}{}'.format(_total(of_outlet), verb, details)) -%}
    {%- endfor -%}
    {%- do return(phrases | join(', ')) -%}
{%- endmacro %}

{% macro _landed_late_text(counts) -%}
    {%- set most = modules.datetime.timedelta(microseconds=counts | map(attribute='late_us') | map('int') | max) -%}
    {%- set text = '{:,} of the arrivals landed after the clock had passed their arrival time, by up to {},'
        ' and count as arriving at that clock (see {}#backfill)' -%}
    {%- do return(text.format(_total(counts, 'late_count'), most, manual_page('ledger/operations'))) -%}
{%- endmacro %}

{% macro _commonest_failure_text(batch) -%}
    {%- set query -%}
        select reason, count(*) as message_count, left(mode(detail), 200) as example
        from {{ this }}
        where disposition = 'failure' and batch_group = {{ batch.number }}
        -- The detail of an undecodable record begins with the column that is wrong.
        group by reason, if(reason = 'undecodable', substring_index(detail, ' ', 1), '')
        order by message_count desc, reason
        limit 1
    {%- endset -%}

    {%- set cause = run_query(query).rows[0] -%}
    {%- do return('The commonest failure is {} ({:,} in resequencer__failure){}'.format(
        cause.reason, cause.message_count | int, ': ' ~ printable(cause.example) if cause.example else ''
    )) -%}
{%- endmacro %}

{% macro _warn_of_padded_ids(batch) -%}
    {#- Warns if sequence ids of this batch, or of open sequences, differ only by surrounding spaces. -#}
    {%- set query -%}
        select to_json(sort_array(collect_set(sequence_id))) as ids
        from {{ this }}
        where batch_group = {{ batch.number }}
        group by order_group, trim(sequence_id)
        having count(distinct sequence_id) > 1
        order by ids
        limit 1
    {%- endset -%}

    {%- for row in run_query(query).rows -%}
        {%- do exceptions.warn(
            'resequencer: The sequence ids ' ~ printable(row[0][1:-1][:200])
            ~ ' differ only by surrounding spaces, so they are ordered apart.'
            ~ ' Fix: set resequencer__columns.sequence_id to trim('
            ~ settings().columns.get('sequence_id', 'sequence_id') ~ '), and run once with --full-refresh.'
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _warn_of_zeros(batch) -%}
    {%- set query -%}
        select {{ missing_start_error() }}
        from {{ this }}
        where batch_group = {{ batch.number }} and reason = 'before_start' and sequence_number = 0
            and order_group in {{ sql_texts(groups_without_start()) }}
        limit 1
    {%- endset -%}
    {%- for row in run_query(query).rows -%}
        {%- do exceptions.warn('resequencer: ' ~ printable(row[0]) ~ ' It is bypassed as before_start.') -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _warn_of_restarts(batch) -%}
    {#- A copy is compared only with a held message, so a sender that counts from the start again looks like a replay. -#}
    {%- set query -%}
        select order_group, sequence_id, max(head.bypassed_in_a_row) as bypassed
        from {{ this }}
        where batch_group = {{ batch.number }} and disposition in ('head', 'closed', 'bypass')
        group by order_group, sequence_id
        having bypassed >= 10 and max(disposition = 'bypass')
        order by bypassed desc, sequence_id
        limit 1
    {%- endset -%}

    {%- for row in all_rows(query) -%}
        {%- do exceptions.warn(
            'resequencer: The last {:,} messages of {} / {} were all bypassed, so its sender may have restarted its numbers.'.format(
                row.bypassed, row.order_group, printable(row.sequence_id[:200])
            ) ~ ' Fix: add a boot id to group_by, or set restart or reopen (see ' ~ manual_page('ledger/ordering-options') ~ '#restarts).'
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro log_batch() -%}
    {#- Logs the counts of the batch (count_batch) at the end of a run (on-run-end). -#}
    {%- set counts = run_cache().get('batch_counts', {}) -%}
    {%- for line in counts.get('lines', []) -%}
        {%- do log('resequencer: batch ' ~ counts.batch ~ ': ' ~ line, info=true) -%}
    {%- endfor -%}
{%- endmacro %}
