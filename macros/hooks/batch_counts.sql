{% macro count_batch() -%}
    {#-
        Counts the results of this batch for `log_batch`, after the ledger's commit and before the clean-up. The arrivals are the batch's
        rows in the outlets, minus the messages that were held before. Skipped with --quiet.
    -#}
    {%- if execute and not flags.QUIET and not current_batch().is_idle -%}
        {%- set batch = current_batch() -%}
        {%- set is_late = 'effective_arrived_at = timestamp_micros(' ~ batch.previous_clock_us ~ ') and arrived_at < effective_arrived_at'
        if batch.previous is not none
            else 'false' -%}
        {%- set counted = run_query(
            'select disposition, batch_group = ' ~ batch.number ~ ' as is_new, reason, count(*) as n, count_if(' ~ is_late
            ~ ') as late_count, count_if(sequence_id <> trim(sequence_id)) as padded_count,'
            ~ ' max(case when ' ~ is_late ~ ' then unix_micros(effective_arrived_at) - unix_micros(arrived_at) end) as late_us from ' ~ this
            ~ " where disposition in ('released', 'bypass', 'failure', 'nohit', 'pending') and not coalesce(is_stand_in, false) and"
            " (batch_group = "
            ~ batch.number
            ~ (" or disposition = 'pending' and batch_group = " ~ batch.previous if batch.previous is not none else '')
            ~ ') group by all order by n desc, reason'
        ).rows -%}
        {%- set now = counted | selectattr('is_new') | list -%}
        {%- do _warn_of_padded_ids(batch) if counted | selectattr('padded_count') | list -%}
        {%- set phrases = [] -%}
        {%- for outlet, what in {
            'released': 'released', 'bypass': 'bypassed', 'failure': 'failed', 'nohit': 'matched no ruleset', 'pending': 'held'
        }.items() -%}
            {%- set of_outlet = now | selectattr('disposition', 'equalto', outlet) | list -%}
            {%- set reasons = [] -%}
            {%- for row in of_outlet if row.reason -%}{%- do reasons.append('{:,} {}'.format(row.n | int, row.reason)) -%}{%- endfor -%}
            {%- do phrases.append(
                '{:,} {}'.format(of_outlet | map(attribute='n') | map('int') | sum, what)
                ~ (' (' ~ reasons | join(', ') ~ ')' if reasons else '')
            ) -%}
        {%- endfor -%}
        {%- set arrived = (now | map(attribute='n') | map('int') | sum) - (
            counted | rejectattr('is_new') | map(attribute='n') | map('int') | sum
        ) -%}
        {%- set lines = ['{:,} arrived: '.format(arrived) ~ phrases | join(', ')] -%}
        {%- set late = now | map(attribute='late_count') | map('int') | sum -%}
        {%- if late > 0 -%}
            {%- set most = modules.datetime.timedelta(microseconds=now | map(attribute='late_us') | reject('none') | map('int') | max) -%}
            {%- do lines.append(
                '{:,} of them landed after the clock had passed their arrival time, by up to {}, and count as arriving at that clock'
                ' (see docs/operations.md)'.format(late, most)
            ) -%}
        {%- endif -%}
        {%- do run_cache().update(batch_counts={'batch': batch.number, 'lines': lines}) -%}
        {%- do log_progress('batch ' ~ batch.number ~ ' is committed') -%}
    {%- endif -%}
{%- endmacro %}

{% macro _warn_of_padded_ids(batch) -%}
    {#- Warns if sequence ids of this batch, or of open sequences, differ only by surrounding spaces. -#}
    {%- for row in run_query(
        'select to_json(sort_array(collect_set(sequence_id))) as ids from ' ~ this ~ ' where batch_group = ' ~ batch.number
        ~ ' group by order_group, trim(sequence_id) having count(distinct sequence_id) > 1 order by ids limit 1'
    ).rows -%}
        {%- do exceptions.warn(
            'resequencer: The sequence ids ' ~ printable(row[0][1:-1][:200]) ~ ' differ only by surrounding spaces, so they are ordered apart.'
            ~ ' Fix: set resequencer__columns.sequence_id to trim(' ~ settings().columns.get('sequence_id', 'sequence_id')
            ~ '), and run once with --full-refresh.'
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
