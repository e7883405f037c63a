{% macro run_clock(previous) -%}
    {#- The clock of this run in microseconds since 1970: resequencer__as_of, never earlier than the last run's. -#}
    {%- set as_of = settings().as_of -%}
    {%- if not execute -%}
        {%- do return(0) -%}
    {%- elif as_of == 'newest' -%}
        {%- do return(_newest_clock(previous or {})) -%}
    {%- endif -%}

    {%- set moment = 'current_timestamp()' if as_of == 'now' else as_utc_timestamp(sql_text(as_of)) -%}
    {%- set query -%}
        select cast(unix_micros({{ moment }}) as string)
    {%- endset -%}
    {%- set clock = (run_query(query).rows if as_of == 'now' else cached_rows(query))[0][0] -%}

    {%- if clock is none -%}
        {%- do setting_error(
            'resequencer__as_of',
            'is ' ~ as_of | tojson ~ ', which is not a valid time',
            'use now, or a timestamp such as 2026-01-31T12:00:00Z'
        ) -%}
    {%- endif -%}
    {%- if clock | int < (previous or {}).get('clock_us', clock | int) -%}
        {%- set last = modules.datetime.datetime.fromtimestamp(0, modules.pytz.utc)
            + modules.datetime.timedelta(microseconds=previous.clock_us) -%}
        {%- do setting_error(
            'resequencer__as_of',
            'is ' ~ as_of ~ ', but an earlier run of this lake had the clock ' ~ last.isoformat()
            ~ ', and the clock never goes back',
            'use that time or a later one'
        ) -%}
    {%- endif -%}
    {%- do return(clock | int) -%}
{%- endmacro %}

{% macro _newest_clock(previous) -%}
    {#-
        The clock for `resequencer__as_of: newest`, in microseconds since 1970. It is the newest landed arrival time
        that is not in the future, and never earlier than the previous clock. Without any arrival it is a time before
        all others, so nothing is due. Earlier runs have already considered their own arrivals, except those that were
        in the future then and still wait.
    -#}
    {%- set earliest_us = -62135424000000000 -%}
    {%- set before_us = previous.get('clock_us', earliest_us) -%}
    {%- set records = readable_relation('stg_resequencer__records') -%}
    {%- set is_ingested = settings().arrivals_relation is none -%}
    {%- if records is none or (is_ingested and readable_relation('resequencer__arrivals') is none) -%}
        {%- do return(before_us) -%}
    {%- endif -%}

    {%- set after = previous.get('arrivals_to') -%}
    {%- set query -%}
        select cast(max(us) as string)
        from (
            select unix_micros(arrived_at) as us
            from {{ records }}
            {%- if after is not none and is_ingested %}
            where intake > {{ after }}
            {%- elif after is not none %}
            where intake_cursor >= {{ _lowest_reread_cursor(after) }}
            {%- endif %}
            {%- if previous.get('number') is not none %}
            union all
            {{ _arrival_times_after_clock(previous.number) }}
            {%- endif %}
        ) as arrivals
        where us <= unix_micros(current_timestamp())
    {%- endset -%}

    {%- set newest = run_query(query).rows[0][0] -%}
    {%- do return([before_us, newest | int if newest is not none else before_us] | max) -%}
{%- endmacro %}

{% macro _lowest_reread_cursor(after) -%}
    {#- A literal of the lowest cursor that a run reads. Rows may be found a little below the cursor `after`, too. -#}
    {%- set least_by_kind = {'timestamps': -62135596800000000, 'dates': -719162} -%}
    {%- set least = least_by_kind.get(arrival_position_kind(), -9223372036854775808) -%}
    {%- do return(cursor_literal([after - lookback_distance(), [least, after] | min] | max)) -%}
{%- endmacro %}

{% macro _arrival_times_after_clock(number) -%}
    {#- A query of the arrival times that were in the future for the batch `number`. -#}
    {%- if has_subscriptions() -%}
        select moment.us
        from {{ readable_relation('resequencer__messagebox') }}
        where disposition = 'after_clock' and batch_group = {{ number }}
    {%- else -%}
        select unix_micros(arrived_at)
        from {{ ledger_relation() }}
        where disposition = 'pending' and reason = 'after_clock' and batch_group = {{ number }}
    {%- endif -%}
{%- endmacro %}
