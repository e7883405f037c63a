{% macro find_late_rows(batch) -%}
    {#-
        Looks for unread table rows at or below the previous run's position.
        Returns these batch fields (docs/decisions/0019-looking-back.md):
          looks_back       whether any such row must be decided; otherwise the ledger is compiled without these steps
          lowest, highest  the range of positions with such rows (1, 0 if there are none)
          since            the first batch that can have read a row at or above `lowest`
          has_finds        for a rebuild or an earlier batch: rows were found late, and their batch is recorded
          missed_by        the batch that loads the rows that earlier batches missed: the rebuild itself
          found            how many such rows this batch loads
          newest_found_us  their newest arrival
    -#}
    {%- set records = readable_relation('stg_resequencer__records') -%}
    {%- set ledger = model_relation('resequencer__ledger') -%}
    {%- if settings().arrivals_relation is none or batch.arrivals_from is none or records is none -%}
        {%- do return({'looks_back': false, 'found': 0}) -%}
    {%- endif -%}

    {%- set has_finds = batch.is_rebuild and _has_recorded_late_rows(ledger) -%}
    {%- set window = {'lowest': none, 'since': 0} if batch.is_rebuild else _lookback_window(ledger, batch) -%}
    {%- do window.update(
        highest=batch.arrivals_from, has_finds=has_finds, looks_back=has_finds, missed_by=batch.number, found=0
    ) -%}

    {%- set lowest, highest = _late_position_range(dict(batch, **window)) -%}
    {%- if lowest is none -%}
        {%- do window.update(lowest=1, highest=0) -%}
    {%- else -%}
        {%- do window.update(looks_back=true, lowest=lowest | int, highest=highest | int) -%}
        {%- do window.update(_count_late_rows(dict(batch, **window), records)) -%}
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
    {#-
        The lowest and the highest position at which the table has more rows than were read, as text. Both are none without such rows.
        Each row may have its own position. So ranges of them are compared first, as in the model, which needs no large shuffle.
    -#}
    {%- set of_ranges -%}
        select cast(min(low) as string), cast(max(high) as string)
        from (
            select min(intake) as low, max(intake) as high
            from ({{ present_and_read_rows(batch) }})
            group by {{ range_of_load('intake', batch.highest) }}
            having {{ is_open_range('counted', 'intake') }}
        )
    {%- endset -%}
    {%- set low, high = run_query(of_ranges).rows[0] -%}
    {%- if low is none -%}{%- do return([none, none]) -%}{%- endif -%}

    {%- set of_positions -%}
        select cast(min(intake) as string), cast(max(intake) as string)
        from (
            select intake from ({{ present_and_read_rows(dict(batch, lowest=low | int, highest=high | int)) }})
            group by intake having sum(counted) > 0
        )
    {%- endset -%}
    {%- do return(run_query(of_positions).rows[0]) -%}
{%- endmacro %}

{% macro _count_late_rows(batch, records) -%}
    {#- Returns the fields `found` and `newest_found_us`, and warns about the missed rows. -#}
    {%- set query -%}
        select
            cast(sum(case when not is_missed then new_count end) as string),
            cast({{ passed_arrival('if(is_missed, null, arrived_at)') }} as string),
            cast(sum(case when is_missed then new_count end) as string),
            {{ cursor_text('min(case when is_missed then intake end)') }},
            {{ cursor_text('max(case when is_missed then intake end)') }}
        from {{ late_rows(batch, records) }}
    {%- endset -%}
    {%- set found, newest_us, missed_count, first, last = run_query(query).rows[0] -%}

    {%- if missed_count is not none -%}
        {%- set checked = settings() -%}
        {%- do log_missed_rows(missed_count, checked.arrivals_relation, checked.arrivals_cursor, first, last) -%}
    {%- endif -%}
    {%- do return({'found': found | int, 'newest_found_us': fromjson(newest_us or 'null')}) -%}
{%- endmacro %}

{% macro _lookback_window(ledger, batch) -%}
    {#-
        The positions from which a run looks for late rows: {lowest, since}. `lowest` is none if there is no limit.
        A batch that ends below the window has no row in it. The rows of batches that resequencer__retain has removed are unknown.
    -#}
    {%- set lowest = position_below(batch.arrivals_from, lookback_distance()) -%}
    {%- set query -%}
        select
            max(if(batch.arrivals_to is null or batch.arrivals_to < {{ lowest | tojson }}, batch.number, 0)) + 1 as since,
            greatest({{ lowest | tojson }}, if(min(batch.number) > 1, min_by(batch.arrivals_from, batch.number) + 1, null)) as lowest
        from {{ ledger }}
        where disposition = 'batch'
    {%- endset -%}
    {%- do return(first_row(query)) -%}
{%- endmacro %}

{% macro present_and_read_rows(batch, read=none) -%}
    {#- A query of the positions of the table's rows, with 1 in `counted`, and of the rows that the ledger or the query `read` has, with -1. -#}
    {%- set checked = settings() -%}
    select {{ cursor_as_bigint(checked.arrivals_cursor, record_fields()) }} as intake, 1 as counted
    from {{ checked.arrivals_relation }}
    where {{ _lookback_filter(batch, comparable_cursor()) }} and not ({{ lacks_cursor(checked.arrivals_cursor, record_fields()) }})
    union all
    select intake, -1 from {{ '(' ~ read ~ ')' if read else ledger_relation(for_rebuild=true) ~ ' where ' ~ _known_rows_filter(batch) }}
{%- endmacro %}

{% macro late_rows(batch, records) -%}
    {#-
        A query of the table rows that find_late_rows has found: intake, place, known_count (how many equal rows were
        already loaded), new_count, arrived_at, is_missed. `records` has intake_cursor, intake, place and arrived_at.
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
            changed_count > 0 as is_missed,
            max(arrived_at) as arrived_at
        from (
            select
                *,
                sum(greatest(known_count - present_count, 0)) over (partition by intake) as changed_count
            from (
                select
                    intake,
                    place,
                    max(arrived_at) as arrived_at,
                    count_if(is_present) as present_count,
                    count_if(not is_present) as known_count
                from (
                    select
                        intake,
                        place,
                        arrived_at,
                        true as is_present
                    from {{ records }}
                    where {{ _lookback_filter(batch) }}
                    union all
                    select
                        intake,
                        place,
                        null,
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
