{#-
    A bad row has a null key, which a merge cannot match, or text without a sure order. It stops a first build.
    A later run leaves it out.
    Debezium's events are never left out. The feed names their `faults`, and the run stops if a fault is no exception.
-#}

{% macro treatment_of_bad_rows(spec, feed, previous_run) -%}
    {#-
        The feed's `bad_rows`:
          leave_out       check_bad_rows has seen the rows, or the user has accepted them
          check_in_query  the query leaves them out, and stops if they are most of its rows
          stop            the query stops at the first one
    -#}
    {%- set is_later = previous_run.runs | length > 0 -%}
    {%- if feed.faults -%}
        {%- set is_rebuilt = config.get('materialized') == 'table' and not resequencer.is_first_build() -%}
        {%- do return('check_in_query' if (is_later or is_rebuilt) and not resequencer.accepts_bad_load() else none) -%}
    {%- elif resequencer.can_be_queried(feed.relation, [spec | string]) and not resequencer.has_pre_hook() -%}
        {%- do return('leave_out') -%}
    {%- endif -%}
    {%- do return('stop' if not is_later else 'leave_out' if resequencer.accepts_bad_load() else 'check_in_query') -%}
{%- endmacro %}

{% macro handling_of_bad_rows(spec, feed) -%}
    {#-
        SQL over a row of unread_changes: the `stops`, which are branches of a `case`, and the conditions for the rows that are `left_out`.
        A delete or a truncate is never left out for its text. Spark would move a stop in a `where` below the input's own filters.
    -#}
    {%- set stops, left_out = [], [] -%}
    {%- for fault in (resequencer._faults_of_change(spec, feed) if feed.bad_rows and not feed.faults else []) -%}
        {%- set holds = fault.holds ~ (' and (is_deleted or is_truncate)' if fault.is_of_order and feed.bad_rows != 'stop' else '') -%}
        {%- do stops.append('when ' ~ holds ~ ' then raise_error(' ~ fault.error ~ ')') if feed.bad_rows == 'stop' or fault.is_of_order -%}
        {%- do left_out.append(fault.holds ~ (' and not (is_deleted or is_truncate)' if fault.is_of_order else '')) -%}
    {%- endfor -%}
    {%- do return({'stops': stops, 'left_out': [] if feed.bad_rows == 'stop' else left_out}) -%}
{%- endmacro %}

{% macro _faults_of_change(spec, feed) -%}
    {%- set faults = [] -%}
    {%- for name in spec.key if resequencer.is_incremental_model() -%}
        {%- do faults.append({
            'holds': '_key.' ~ resequencer.quoted_name(name) ~ ' is null and not is_truncate',
            'error': resequencer.sql_text('The key column ' ~ name ~ ' is null, and a merge cannot match that. Filter or fill it.'),
        }) -%}
    {%- endfor -%}
    {%- for sql, kind in feed.text_kinds.items() if kind -%}
        {%- set text = 'string(' ~ feed.order_values[sql].replace('sort_key', '_given') ~ ')' -%}
        {%- do faults.append({
            'holds': feed.order_values[sql] ~ ' is null and ' ~ text ~ " <> ''", 'is_of_order': true,
            'error': resequencer.sql_text(resequencer.unordered_text_error(sql)) ~ " || ' A row has: ' || left(" ~ text ~ ', 100)',
        }) -%}
    {%- endfor -%}
    {%- do return(faults) -%}
{%- endmacro %}

{% macro _rows_with_faults(spec, feed, previous_run) -%}
    {#- A query for the `load` and the `fault` of each unread row, and a `checksum`. -#}
    select load, xxhash64(string(payload)) as checksum, case
        {%- for fault in resequencer._faults_of_change(spec, feed) %}
        when {{ fault.holds }} then {{ fault.error }}
        {%- endfor %}
    end as fault
    from ({{ resequencer.unread_changes(spec, feed, previous_run, has_only_good_rows=false) }})
{%- endmacro %}

{% macro check_bad_rows(spec, feed, previous_run) -%}
    {#- Only a search for bad rows is cheap in a whole input, so the others are counted only if there are some. -#}
    {%- set can_ask = resequencer.can_be_queried(feed.relation, [spec | string]) -%}
    {%- if not (can_ask and resequencer._faults_of_change(spec, feed)) -%}{%- do return(none) -%}{%- endif -%}
    {%- set rows = resequencer._rows_with_faults(spec, feed, previous_run) -%}
    {%- set bad_rows = 'from (' ~ rows ~ ') where fault is not null' -%}
    {%- set found = run_query('select fault ' ~ bad_rows ~ ' limit 1').rows -%}
    {%- if not found -%}{%- do return(none) -%}{%- endif -%}
    {%- set is_first = not previous_run.runs if resequencer.is_incremental_model() else resequencer.is_first_build() -%}
    {%- do exceptions.raise_compiler_error(resequencer.printable(found[0][0])) if is_first and not resequencer.accepts_bad_load() -%}

    {%- set bad = resequencer.first_row('select count(*) as count, bit_xor(checksum) as checksum ' ~ bad_rows) -%}
    {%- if previous_run.runs and bad.count > resequencer.handful() -%}
        {%- do resequencer._stop_unless_accepted(resequencer.bad_loads_of_state(spec, feed, previous_run), bad) -%}
    {%- elif not previous_run.runs and not resequencer.accepts_bad_load() -%}
        {#- A table or a view is built from its whole input, so even a handful may be all that it has. -#}
        {%- for row in run_query(resequencer.bad_loads_of_state(spec, feed, previous_run, handful=0)).rows[:1] -%}
            {%- do exceptions.raise_compiler_error(resequencer.printable(row[0])) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do resequencer.warn_of_input(
        resequencer.counted(bad.count, 'row is', 'rows are') ~ ' left out. The cause of one: ' ~ resequencer.printable(found[0][0])
    ) -%}
{%- endmacro %}

{% macro _stop_unless_accepted(query, bad) -%}
    {#- The input may keep an accepted load. So a note has the number and the checksum of its bad rows. -#}
    {%- for row in run_query(query).rows[:1] -%}
        {%- set noted = (resequencer.properties_of_table(this).get('resequencer.accepted', '0 0') | string).split() | map('int') | list -%}
        {%- if resequencer.accepts_bad_load() -%}
            {%- do resequencer.write_note(this, 'accepted', [bad.count, bad.checksum]) -%}
        {%- elif noted != [bad.count, bad.checksum] and not 0 < bad.count - noted[0] <= resequencer.handful() -%}
            {%- do exceptions.raise_compiler_error(resequencer.printable(row[0])) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro bad_loads_of_state(spec, feed, previous_run, handful=none) -%}
    {#- A query for an `error`. A run cannot tell its new rows from the others, unless it has a cursor. -#}
    {%- if feed.faults -%}{%- do return(resequencer._drifting_values(previous_run)) -%}{%- endif -%}
    {%- set cursor = previous_run.cursor.load -%}
    select {{ resequencer.bad_load_error('count(fault)', 'count(*)', 'min(fault)') }} as error
        from ({{ resequencer._rows_with_faults(spec, feed, previous_run) }})
        lateral view explode(array('all'{{ ', string(load)' if handful is none }})) counted as counted_load
        {%- if cursor is not none %}
        where (load <= {{ cursor }}) is not true
        {%- endif %}
        group by counted_load
        having count(fault) > {{ resequencer.handful() if handful is none else handful }} and 2 * count(fault) > count(*)
{%- endmacro %}

{% macro _drifting_values(previous_run) -%}
    {#-
        As in a first build, a column may not be unreadable in most events, or absent from all. Only the newest event of a key counts.
        A drift may begin within a load, so the newest 20 events are also checked on their own.
    -#}
    {%- set cursor = previous_run.cursor.load -%}
    with _newest_events as (
            select * from (
                select max(origin.sent.log) as log, max_by(faults, origin.sent.log) as faults
                {%- if cursor is not none %}
                from _changes where load > {{ cursor }} and not is_truncate and not is_deleted
                {%- elif previous_run.exists %}
                from (select row_key, change.* from _changed_keys where has_changed and not is_stored) where not is_deleted
                {%- else %}
                from _changes where not is_truncate and not is_deleted
                {%- endif %}
                group by row_key
            )
            order by log desc limit 2000
        )

        select {{ resequencer.bad_load_error('count(*)', 'max(event_count)', 'min(fault)') }} as error
        from (
            select *, count(*) over (partition by newest) as event_count
            from (select *, row_number() over (partition by log is null order by log desc) as age from _newest_events)
            lateral view explode(array(20, 2000)) samples as newest
            where age <= newest
        )
        lateral view explode(faults) named as fault
        group by newest, substring_index(fault, ':', 1)
        having count(*) = max(event_count) or 2 * count(*) > max(event_count) and min(contains(fault, ':'))
{%- endmacro %}
