{% macro resend_request_rows(run) -%}
    {#-
        A query over `chunked`: the requests after this run (plan_resend_run). New ones are at their first attempt. While numbers are
        missing, an open request is repeated when due, and given up after its last attempt. It is kept while they are missing, so that they
        are not requested again. Once nothing is missing, it is answered, or given up if some numbers will never arrive.
    -#}
    {%- set is_due = "status <> 'given_up' and next_attempt_us <= clock_us" -%}
    {%- set is_asked = 'is_missing and ' ~ is_due ~ ' and attempt < ' ~ settings().resend.attempts -%}
    {%- set columns = {
        'request_id': 'case when is_new then concat(\'resend-\', sha2(to_json(struct(ruleset, sequence_id, epoch, chunk, clock_us)),'
        ' 256)) else request_id end',
        'ruleset': 'ruleset',
        'sequence_id': 'sequence_id',
        'epoch': 'epoch',
        'range_start': 'case when is_new then chunk.range_start else range_start end',
        'range_end': 'case when is_new then chunk.range_end else range_end end',
        'is_descending': 'is_descending',
        'attempt': 'cast(case when is_new then 1 when ' ~ is_asked ~ ' then attempt + 1 else attempt end as bigint)',
        'status': "case when is_new then 'requested' when status = 'given_up' or (not is_missing and is_lapsed) then 'given_up'"
            ~ " when not is_missing then 'answered' when " ~ is_asked ~ " then 'requested' when " ~ is_due ~ " then 'given_up'"
            ~ " when reported_us is not null then 'sent' else status end",
        'requested_us': 'case when is_new then clock_us else requested_us end',
        'attempted_us': 'case when is_new or (' ~ is_asked ~ ') then clock_us else attempted_us end',
        'next_attempt_us': 'case when is_new then clock_us + ' ~ _resend_wait_us('1') ~ ' when ' ~ is_asked ~ ' then clock_us + '
            ~ _resend_wait_us('attempt + 1')
            ~ ' when is_missing and not (' ~ is_due ~ ') then next_attempt_us end',
        'sent_us': 'case when not is_new then coalesce(reported_us, sent_us) end',
        'settled_us': 'case when not is_new then coalesce(settled_us, case when not is_missing or (' ~ is_due ~ ' and not (' ~ is_asked
            ~ ')) then clock_us end) end',
        'disposition': "case when is_new or is_missing then 'open' else 'settled' end",
        'run_group': 'cast(case when is_new or is_missing then 0 else ' ~ run.number ~ ' end as bigint)',
    } -%}
    select
        {{ resend_row(columns) }}
    from (
        select
            *,
            chunk is not null as is_new,
            cast({{ run.clock_us }} as bigint) as clock_us
        from chunked
    ) as requests
{%- endmacro %}

{% macro ranges_and_requests() -%}
    {#-
        One relation with the rows of `ranges`, the rows of `carried`, and one row per sequence. It also reads `reported`, `windows` and
        `closed`.
    -#}
    {%- set unknown = 'cast(null as bigint)' -%}
    select
        'range' as kind,
        order_group as ruleset,
        sequence_id,
        epoch,
        start_number,
        step,
        is_descending,
        range_start,
        range_end,
        status,
        {{ unknown }} as window_end,
        cast(null as string) as request_id,
        {{ unknown }} as attempt,
        {{ unknown }} as requested_us,
        {{ unknown }} as attempted_us,
        {{ unknown }} as next_attempt_us,
        {{ unknown }} as sent_us,
        {{ unknown }} as settled_us,
        {{ unknown }} as reported_us
    from ranges
    union all
    select
        'request', ruleset, sequence_id, epoch, null, null, is_descending, range_start, range_end, status, null,
        carried.request_id, attempt, requested_us, attempted_us, next_attempt_us, sent_us, settled_us, reported_us
    from carried
    left join reported on carried.request_id = reported.request_id
    union all
    select
        'sequence', ruleset, sequence_id, epoch, null, null, null, null, null, null, window_end,
        null, null, null, null, null, null, null, null
    from windows
    union all
    select
        'sequence', order_group, sequence_id, epoch, null, null, null, null, null, null, null,
        null, null, null, null, null, null, null, null
    from closed
{%- endmacro %}

{% macro ranges_with_neighbors() -%}
    {#-
        A query over `line` (ranges_and_requests) with one row per range, open request and sequence, with what each row needs from its
        neighbors. A range is sorted by its start and a request by its end. So a range that overlaps a request comes at or before it, and
        only the next request can cover the start of a range. Ranges do not overlap each other, and neither do requests.
          open_end, skipped_end  the end of the last range that starts at or before this row, if that range is open or skipped
          next_request           the start of the next request
    -#}
    {%- set line = 'partition by ruleset, sequence_id, epoch' -%}
    {%- set up = line ~ ' order by position asc, kind asc rows between unbounded preceding and current row' -%}
    select
        * except (window_end, step, start_number),
        max(window_end) over ({{ line }}) as window_end,
        max(step) over ({{ line }}) as step,
        coalesce(max(start_number) over ({{ line }}), 0) as origin,
        max(case when kind = 'sequence' then 1 end) over ({{ line }}) is not null as is_known,
        max(case when kind = 'range' and status = 'open' then range_end end) over ({{ up }}) as open_end,
        max(case when kind = 'range' and status not in ('open', 'unasked') then range_end end) over ({{ up }}) as skipped_end,
        min(case when kind = 'request' then range_start end) over (
            {{ line }} order by position desc, kind desc rows between unbounded preceding and 1 preceding
        ) as next_request
    from (
        select
            *,
            case when kind = 'request' then range_end else range_start end as position
        from line
    ) as line
{%- endmacro %}

{% macro unrequested_chunks() -%}
    {#-
        Splits the unrequested parts of missing ranges into chunks. It reads `standing` (ranges_with_neighbors). A part runs from the start
        of a range, or from a request that ends in it, to the next request or the end of the window. Chunks are cut at multiples of
        resequencer__resend.chunk from the start of the sequence, so that filling one chunk changes no other. The nearest come first, up to
        resequencer__resend.most open requests, however large a gap is. Decimals keep differences of bigints from overflowing.
    -#}
    {%- set most = settings().resend.most -%}
    {%- set width = 'cast(step as decimal(20, 0)) * ' ~ settings().resend.chunk -%}
    {%- set first = 'cast(part_start as decimal(20, 0)) - pmod(cast(part_start as decimal(20, 0)) - origin, ' ~ width ~ ')' -%}
    {%- set last = 'cast(part_end as decimal(20, 0)) - pmod(cast(part_end as decimal(20, 0)) - origin, ' ~ width ~ ')' -%}
    {%- set line = 'partition by ruleset, sequence_id, epoch' -%}
    select
        *,
        -- Lists the request itself, and the new chunks after it.
        explode(concat(
            case when kind = 'request' then array(cast(null as struct<range_start: bigint, range_end: bigint>)) else array() end,
            case
                when chunk_count > 0 and standing + chunks_below < {{ most }}
                    then transform(sequence(1, least(chunk_count, {{ most }} - standing - chunks_below)), place -> named_struct(
                        'range_start', cast(greatest(part_start, first_chunk + (place - 1) * {{ width }}) as bigint),
                        'range_end', cast(least(part_end, first_chunk + place * {{ width }} - step) as bigint)
                    ))
                else array()
            end
        )) as chunk
    from (
        select
            *,
            sum(case when is_missing then 1 else 0 end) over ({{ line }}) as standing,
            sum(chunk_count) over ({{ line }} order by position asc, kind asc rows between unbounded preceding and current row)
                - chunk_count as chunks_below
        from (
            select
                *,
                {{ first }} as first_chunk,
                case
                    when part_start <= part_end and coalesce(part_start < next_request, true)
                        then cast(least(({{ last }} - ({{ first }})) / ({{ width }}) + 1, {{ most }}) as int)
                    else 0
                end as chunk_count
            from (
                select
                    *,
                    coalesce(kind = 'request' and open_end >= range_start, false) as is_missing,
                    coalesce(skipped_end >= range_start, false) or not is_known as is_lapsed,
                    case
                        when kind = 'request' then try_add(range_end, step)
                        when status = 'open' then range_start
                    end as part_start,
                    -- No number is missing if no range starts at or before this row. `least` would ignore that null.
                    case when open_end is not null then least(open_end, window_end, try_subtract(next_request, step)) end as part_end
                from standing
                where kind <> 'sequence'
            ) as parts
        ) as measured
    ) as numbered
{%- endmacro %}

{% macro _resend_wait_us(attempt) -%}
    {#- The wait after an attempt: wait * factor ^ (attempt - 1), at most a hundred years. -#}
    cast(least({{ settings().resend.wait_us }} * pow({{ settings().resend.factor }}D, {{ attempt }} - 1), 36500 * 86400e6) as bigint)
{%- endmacro %}
