{% macro find_late_rows(batch, seen_version=none) -%}
    {#-
        Looks for unread table rows at or below the previous run's position, and warns about those that are too far
        below it. `seen_version` is the Delta commit up to which earlier runs have looked.
        Returns these batch fields (docs/decisions/0019-looking-back.md):
          looks_back       whether any such row must be decided; otherwise the ledger is compiled without these steps
          lowest, highest  the range of positions with such rows (1, 0 if there are none)
          again_from       the lowest position that is still loaded
          since            the first batch that can have read a row at or above `lowest`
          has_finds        for a rebuild or an earlier batch: rows were found late, and their batch is recorded
          missed_by        the batch that loads the rows that earlier batches missed: the rebuild itself
          found            how many such rows this batch loads
    -#}
    {%- set records = readable_relation('stg_resequencer__records') -%}
    {%- set ledger = model_relation('resequencer__ledger') -%}
    {%- if settings().arrivals_relation is none or batch.arrivals_from is none or records is none -%}
        {%- do return({'looks_back': false, 'found': 0}) -%}
    {%- endif -%}

    {%- set has_finds = batch.is_rebuild and _has_recorded_late_rows(ledger) -%}
    {%- if batch.is_rebuild -%}
        {#- A rebuild reads all rows. -#}
        {%- set window = {'lowest': none, 'again_from': none, 'since': 0} -%}
    {%- else -%}
        {%- set has_commits = seen_version is not none and (batch.arrivals_version or 0) > seen_version -%}
        {%- set added = _lowest_added_position(seen_version) if has_commits else none -%}
        {%- set window = _lookback_window(ledger, batch, added | int if added is not none else none) -%}
    {%- endif -%}
    {%- do window.update(
        highest=batch.arrivals_from, has_finds=has_finds, looks_back=has_finds, missed_by=batch.number, found=0
    ) -%}

    {%- set lowest, highest = _late_position_range(dict(batch, **window)) -%}
    {%- if lowest is none -%}
        {%- do window.update(lowest=1, highest=0) -%}
    {%- else -%}
        {%- do window.update(looks_back=true, lowest=lowest | int, highest=highest | int) -%}
        {%- do window.update(found=_count_late_rows(dict(batch, **window), records)) -%}
    {%- endif -%}
    {%- do return(window) -%}
{%- endmacro %}

{% macro _has_recorded_late_rows(ledger) -%}
    {%- set query -%}
        select 1 from {{ ledger }} where disposition in ('found', 'missed') limit 1
    {%- endset -%}
    {%- do return(run_query(query).rows | length > 0) -%}
{%- endmacro %}

{% macro _late_position_range(batch) -%}
    {#- The lowest and the highest position with late rows, as text. Both are none without such rows. -#}
    {%- set query -%}
        select cast(min(intake) as string), cast(max(intake) as string)
        from {{ _late_row_positions(batch) }}
    {%- endset -%}
    {%- do return(run_query(query).rows[0]) -%}
{%- endmacro %}

{% macro _count_late_rows(batch, records) -%}
    {#- Returns how many late rows this batch loads, and warns about the missed ones. -#}
    {%- set query -%}
        select
            cast(sum(new_count) as string),
            cast(sum(case when is_missed then new_count end) as string),
            {{ cursor_text('min(case when is_missed then intake end)') }},
            {{ cursor_text('max(case when is_missed then intake end)') }}
        from {{ late_rows(batch, records) }}
    {%- endset -%}
    {%- set late_count, missed_count, first, last = run_query(query).rows[0] -%}

    {%- if missed_count is not none -%}
        {%- set checked = settings() -%}
        {%- do log_missed_rows(missed_count, checked.arrivals_relation, checked.arrivals_cursor, first, last) -%}
    {%- endif -%}
    {%- do return((late_count or 0) | int - (missed_count or 0) | int) -%}
{%- endmacro %}

{% macro _lookback_window(ledger, batch, added) -%}
    {#-
        The positions from which a run looks for late rows (find_late_rows): {lowest, again_from, since}.
        `added` is the lowest position that was added to a Delta table since the previous run, if known
        (_lowest_added_position).
        Batches are searched from the newest back until one ends below the window, because all earlier ones do too.
        The rows of batches that resequencer__retain has removed are unknown.
    -#}
    {%- set from, span = batch.arrivals_from, lookback_distance() -%}
    {%- set lowest = [position_below(from, 10 * span), added] | reject('none') | min -%}

    {%- set found = namespace(below=none, first=none, forgotten=none) -%}
    {%- for reach in [128, 4096, none] -%}
        {#- Stop once the search has covered all batches. -#}
        {%- if found.below is none and (loop.first or loop.previtem < batch.number) -%}
            {%- set row = run_query(_lookback_batch_bounds(ledger, batch, lowest, reach)).rows[0] -%}
            {%- set found.below, found.first, found.forgotten = row[0], row[1], row[2] -%}
        {%- endif -%}
    {%- endfor -%}

    {%- if found.below is none and found.first | int > 1 and found.forgotten is not none -%}
        {%- set lowest = [lowest, found.forgotten | int + 1] | max -%}
    {%- endif -%}
    {%- do return({
        'lowest': lowest,
        'again_from': [from - span, lowest] | max,
        'since': (found.below or 0) | int + 1,
    }) -%}
{%- endmacro %}

{% macro _lookback_batch_bounds(ledger, batch, lowest, reach) -%}
    {#-
        A query over the last `reach` batches (none: all).
        It gives the last batch that ends below `lowest`, the first batch, and the position where that one began.
    -#}
    select
        cast(max(
            case when batch.arrivals_to is null or batch.arrivals_to < {{ lowest }} then batch.number end
        ) as string),
        cast(min(batch.number) as string),
        cast(min_by(batch.arrivals_from, batch.number) as string)
    from {{ ledger }}
    where
        disposition = 'batch'
        {%- if reach is not none %}
        and batch_group > {{ batch.number - reach }}
        {%- endif %}
{%- endmacro %}

{% macro _lowest_added_position(version) -%}
    {#-
        The lowest position that the commits after `version` added to a Delta table of arrivals, from the file
        statistics in its log. OPTIMIZE adds no rows. None if nothing was added or there are no statistics.
        Statistics cover only the first 32 columns, and are not usable with column mapping or for text.
        Unity Catalog forbids reading the log.
    -#}
    {%- set checked = settings() -%}
    {%- set type = record_fields()[checked.arrivals_cursor] -%}
    {%- if is_text_load(type) -%}{%- do return(none) -%}{%- endif -%}
    {%- set location = run_query('describe detail ' ~ checked.arrivals_relation).columns['location'].values()[0] -%}

    {%- set minimums -%}
        from_json(added.stats, 'minValues map<string,string>').minValues
    {%- endset -%}
    {%- set query -%}
        select cast(min({{ cursor_as_bigint('lowest', {'lowest': type}) }}) as string)
        from (
            select try_cast({{ map_field(minimums, sql_text(checked.arrivals_cursor)) }} as {{ type }}) as lowest
            from (
                select from_json(value, 'add struct<dataChange: boolean, stats: string>').add as added
                from text.{{ quoted_name(location ~ '/_delta_log/*.json') }}
                where _metadata.file_name > '{{ '%020d' | format(version) }}.json'
            )
            where added.dataChange
        )
    {%- endset -%}

    {%- set found = query_or_none(query) -%}
    {%- do return(found[0][0] if found else none) -%}
{%- endmacro %}

{% macro _late_row_positions(batch) -%}
    {#-
        A query of the positions at which a table has more rows than were loaded: intake, new_count.
        It reads only the cursor, and finds every position at which late_rows finds a row.
    -#}
    {%- set checked = settings() -%}
    (
        select
            intake,
            sum(counted) as new_count
        from (
            select
                {{ cursor_as_bigint(checked.arrivals_cursor, record_fields()) }} as intake,
                1 as counted
            from {{ checked.arrivals_relation }}
            where {{ _lookback_filter(batch, comparable_cursor()) }}
            union all
            select
                intake,
                -1 as counted
            from {{ ledger_relation(for_rebuild=true) }}
            where {{ _known_rows_filter(batch) }}
        ) as compared
        group by intake
        having sum(counted) > 0
    )
{%- endmacro %}

{% macro late_rows(batch, records) -%}
    {#-
        A query of the table rows that find_late_rows has found: intake, place, known_count (how many equal rows were
        already loaded), new_count, is_missed. `records` has intake_cursor, intake and place.
        If loaded rows are no longer in the table, they were changed or are decoded differently.
        Then only the number of new rows at that position is known (place is null), and they count as missed.
        A rebuild loads all rows, so it misses none.
    -#}
    (
        select
            intake,
            case when changed_count = 0 then place end as place,
            case when changed_count = 0 then known_count end as known_count,
            sum(present_count - known_count) as new_count,
            {%- if batch.is_rebuild %}
            false as is_missed
            {%- else %}
            changed_count > 0 or intake < {{ batch.again_from }} as is_missed
            {%- endif %}
        from (
            select
                *,
                sum(greatest(known_count - present_count, 0)) over (partition by intake) as changed_count
            from (
                select
                    intake,
                    place,
                    count_if(is_present) as present_count,
                    count_if(not is_present) as known_count
                from (
                    select
                        intake,
                        place,
                        true as is_present
                    from {{ records }}
                    where {{ _lookback_filter(batch) }}
                    union all
                    select
                        intake,
                        place,
                        false as is_present
                    from {{ ledger_relation(for_rebuild=true) }}
                    where {{ _known_rows_filter(batch) }}
                ) as compared
                group by intake, place
            ) as counted
        ) as compared
        where {{ 'changed_count = 0' if batch.is_rebuild else 'present_count <> known_count' }}
        group by 1, 2, 3, 5
        having sum(present_count - known_count) > 0
    )
{%- endmacro %}

{% macro _known_rows_filter(batch) -%}
    {#-
        A condition for the ledger rows that represent a table row at the positions that find_late_rows checks:
        verdicts, and rows recorded as missed.
        A rebuild reads missed rows again if they are identified by more than their count.
    -#}
    intake <= {{ batch.highest }}
    {%- if batch.lowest is not none %}
    and intake >= {{ batch.lowest }}
    {%- endif %}
    {%- if batch.is_rebuild %}
    and place is not null
    {%- endif %}
    and (
        (disposition in ('released', 'bypass', 'failure', 'nohit', 'missed') and batch_group >= {{ batch.since }})
        or (disposition = 'pending' and batch_group = {{ batch.number - 1 }})
    )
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
        A query of the rows that earlier batches found late: intake, fingerprint, and the number of the batch that loads
        them. A rebuild and resequencer__batch need this.
        Missed rows are loaded by the rebuild itself, and by no earlier batch.
    -#}
    (
        select
            intake,
            detail as fingerprint,
            case disposition when 'found' then batch_id else {{ batch.missed_by }} end as number
        from {{ ledger_relation(for_rebuild=true) }}
        where {{ "disposition in ('found', 'missed')" if batch.has_finds else 'false' }}
    )
{%- endmacro %}
