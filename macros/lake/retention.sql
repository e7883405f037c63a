{% macro delete_expired_batches(ledger) -%}
    {#-
        Drops the partitions of batches older than resequencer__retain, the sequences that had closed by then, and the raw records of their
        messages and deliveries. Actions are kept, because an action id counts only once. A merged partition is dropped when all its batches
        are old enough. Deliveries that old stop waiting for an outcome, unless they block other messages.
    -#}
    {%- set retain_us = settings().retain_us -%}
    {%- if retain_us is not none -%}
        {%- set until_us = run_query(
            'select cast(unix_micros(batch.clock) as string) from ' ~ ledger ~ " where disposition = 'current'"
        ).rows[0][0] | int - retain_us -%}
        {%- set acknowledged = order_groups().items() | selectattr('1.is_acknowledged') | map('first') | list -%}
        {%- set is_waited_for = "attempt.course.is_failed or order_group in " ~ sql_texts(acknowledged or ['']) -%}
        {%- do run_query(
            'delete from ' ~ ledger ~ " where disposition = 'flight' and attempt.sent_us < " ~ until_us
            ~ ' and coalesce(attempt.course.is_settled or attempt.course.ended is not null or not (' ~ is_waited_for ~ '), true)'
        ) -%}
        {%- set routed_to = 'batch.routed_to' if has_subscriptions() else 'null' -%}
        {%- set old = run_query(
            'select cast(max(batch_group) as string), cast(max(last_arrivals) as string), cast(max(last_inputs) as string),'
            ' cast(max(last_routed) as string) from ('
            ~ 'select batch_group, max(batch.clock) as last_clock, max(batch.arrivals_to) as last_arrivals, max(batch.inputs_to) as'
            ' last_inputs, max('
            ~ routed_to ~ ') as last_routed from ' ~ ledger
            ~ " where disposition = 'batch' group by batch_group)"
            ~ ' where unix_micros(last_clock) < ' ~ until_us
        ).rows[0] -%}
        {%- if old[0] is not none -%}
            {%- do run_query(
                'delete from ' ~ ledger ~ ' where disposition in ' ~ sql_texts(ledger_dispositions().kept) ~ ' and batch_group <= ' ~ old[0]
            ) -%}
            {%- set arrivals = model_relation('resequencer__arrivals') -%}
            {%- if arrivals is not none and old[1] is not none and settings().arrivals_relation is none -%}
                {%- set last = run_query(
                    'select cast(max(ingest_batch) as string) from ' ~ arrivals ~ " where kind = 'file' and ingest_batch <= "
                    ~ (old[1] | int) // 2 ** 24
                ).rows[0][0] or 0 -%}
                {%- set referenced = (_referenced_ingests(until_us) + [-1]) | join(', ') -%}
                {%- do run_query(
                    'delete from ' ~ arrivals ~ " where kind <> 'file' and ingest_batch <= " ~ last
                    ~ ' and shiftright(intake, 24) not in (' ~ referenced ~ ')'
                ) -%}
                {%- if old[3] is not none -%}{%- do _delete_expired_routing(old[3], last, referenced) -%}{%- endif -%}
            {%- endif -%}
            {%- set inputs = model_relation('resequencer__inputs') -%}
            {%- if inputs is not none and old[2] is not none -%}
                {#- For a relation, these rows tell which of its rows are not new. -#}
                {%- do run_query(
                    'delete from ' ~ inputs ~ " where kind in ('delivery', 'unreadable') and file_path is not null and ingest_batch <= "
                    ~ (old[2] | int) // 2 ** 24
                ) -%}
            {%- endif -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro _delete_expired_routing(routed_to, last, referenced) -%}
    {#-
        Drops the MessageBox rows of ended instances, and of messages whose records are dropped with its batches up to `routed_to`. This
        covers the ingests up to `last`, except those in `referenced`. Statuses and batches are kept. Nothing is dropped if arrivals are a
        table's rows, because `backfill` then needs the references to know what a subscription has received.
    -#}
    {%- set box = model_relation('resequencer__messagebox') -%}
    {%- set old = "disposition in ('reference', 'change', 'unroutable', 'applied', 'rejected') and batch_group <= " ~ routed_to -%}
    {#- Records and references are merged at different times. A record that outlived its references would be backfilled twice. -#}
    {%- set ingest = 'shiftright(coalesce(intake, founder_intake), 24)' -%}
    {%- do run_query(
        'insert into ' ~ box ~ ' replace where ' ~ old ~ ' select * from ' ~ box ~ ' as old_rows where ' ~ old
        ~ " and (disposition in ('reference', 'change', 'unroutable') and (" ~ ingest ~ ' > ' ~ last ~ ' or ' ~ ingest ~ ' in ('
        ~ referenced ~ '))'
        ~ " or kind = 'instance' and exists(select 1 from " ~ box ~ " as alive where alive.disposition = 'instance'"
        ~ ' and alive.batch_group = ' ~ newest_messagebox_batch().number
        ~ ' and alive.instance.founder.intake <=> old_rows.founder_intake and alive.instance.founder.place <=> old_rows.founder_place'
        ~ ' and alive.instance.founder.subscription <=> old_rows.founder_subscription and alive.instance.founder.given <=>'
        ' old_rows.given_instance))'
    ) -%}
{%- endmacro %}

{% macro _referenced_ingests(until_us) -%}
    {#-
        The ingests whose records the MessageBox still needs, because the contents are stored nowhere else. A message is needed if it has an
        open reference or routing failure, is ahead of the clock, has entered a queue since `until_us` (microseconds), is held or unsettled
        in an ordered subscription, or still has a verdict in the ledger.
    -#}
    {%- if not has_subscriptions() -%}{%- do return([]) -%}{%- endif -%}
    {%- set box, ledger = model_relation('resequencer__messagebox'), model_relation('resequencer__ledger') -%}
    {%- set in_newest = ' and batch_group = (select batch.number from {} where disposition = \'current\')' -%}
    {%- do return(run_query(
        'select distinct cast(shiftright(intake, 24) as string) from ('
        ~ 'select coalesce(reference.intake, intake) as intake from ' ~ box ~ " where disposition in ('open', 'failure', 'after_clock')"
        ~ in_newest.format(box)
        ~ ' union all select intake from ' ~ box ~ " where disposition in ('reference', 'change') and coalesce(enqueued_us, at_us) >= "
        ~ until_us
        ~ ' union all select coalesce(intake, attempt.intake) from ' ~ ledger ~ " where disposition in ('pending', 'flight', 'course')"
        ~ in_newest.format(ledger)
        ~ ' union all select intake from ' ~ ledger ~ " where disposition in ('released', 'bypass', 'failure')"
        ~ ') where intake is not null'
    ).columns[0].values() | list) -%}
{%- endmacro %}
