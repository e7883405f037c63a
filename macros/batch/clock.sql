{% macro run_clock(previous) -%}
    {#- The clock of this run in microseconds since 1970. It is never earlier than the last run's. -#}
    {%- if not execute -%}{%- do return(0) -%}{%- endif -%}
    {%- set as_of = clock_choice() -%}
    {%- if as_of == 'newest' -%}{%- do return(_newest_clock(previous or {})) -%}{%- endif -%}

    {%- set query = 'select cast(unix_micros(' ~ ingest_time() ~ ') as string)' -%}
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

{% macro clock_choice(find=none) -%}
    {#-
        resequencer__as_of with its default. Records with their own times may land long after them, so the clock then follows those times.
        `find` is a macro that gives a model's relation.
    -#}
    {%- set checked = settings() -%}
    {%- if checked.clock is not none or checked.max_lag_us is not none -%}{%- do return(checked.clock or 'newest') -%}{%- endif -%}
    {%- set is_stamped = _are_arrivals_stamped(find or readable_relation) -%}
    {%- do _refuse_silent_timers() if is_stamped is false and flags.WHICH in ['run', 'build'] -%}
    {%- do return('now' if is_stamped else 'newest') -%}
{%- endmacro %}

{% macro _are_arrivals_stamped(find) -%}
    {#- Whether a run sees every record whose arrival time has passed. It is none until the first record has shown that. -#}
    {%- set checked = settings() -%}
    {%- set stamp = '(?i)(_raw)?_ingested_at|_file_modified_at|(current_timestamp|now)[ ()]*' -%}
    {%- if checked.arrivals_relation is none and checked.landing.format == 'kafka' -%}
        {%- do return(true) -%}
    {%- elif 'arrived_at' in checked.columns or checked.arrivals_relation is not none or checked.landing.format == 'table' -%}
        {%- do return(modules.re.fullmatch(stamp, checked.columns.get('arrived_at') | string | trim) is not none) -%}
    {%- endif -%}

    {%- set arrivals = find('resequencer__arrivals') -%}
    {%- if arrivals is none -%}{%- do return(none) -%}{%- endif -%}
    {%- if 'is_timed_by_file' not in types_of_columns(arrivals) -%}{%- do return(false) -%}{%- endif -%}
    {#- Most records decide, so a stray file changes nothing. The manifest's rows outlast the retention of records. -#}
    {%- set query -%}
        select coalesce(avg(int(is_timed_by_file is true)) filter (where kind = 'record') > 0.5, nullif(max(is_timed_by_file), false))
        from {{ arrivals }}
    {%- endset -%}
    {%- set found = run_query(query).rows[0][0] -%}
    {%- do return(none if found is none else true if found else false) -%}
{%- endmacro %}

{% macro _settings_for_silence() -%}
    {#- These settings act when no message comes, and a clock that follows the data then stands still. -#}
    {%- set checked, used = settings(), [] -%}
    {%- for name in ['deliveries', 'actions', 'resend'] if checked[name] is not none -%}{%- do used.append('resequencer__' ~ name) -%}{%- endfor -%}
    {%- for field, name in {'session_us': 'session_timeout', 'expire_us': 'expire_after', 'partial_us': 'partial_after'}.items() -%}
        {%- do used.append(name) if has_mode(field) -%}
    {%- endfor -%}
    {%- do return(used) -%}
{%- endmacro %}

{% macro _refuse_silent_timers() -%}
    {%- set used = _settings_for_silence() -%}
    {%- if used -%}
        {%- do setting_error(
            'resequencer__as_of',
            'is not set, so the clock is the newest arrival. But ' ~ used[0] ~ ' must also act while no message arrives',
            "add `resequencer__as_of: now` if messages land as they arrive. If your loader can lag, add a limit above its longest delay"
            ~ ' instead, such as `resequencer__max_lag: 2h`'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _newest_clock(previous) -%}
    {#-
        The newest arrival among the new records, but at most resequencer__max_lag behind the current time. A time that is in the future
        when its record lands never counts. Without any arrival, the clock is a time before all others, so nothing is due.
    -#}
    {%- set records = readable_relation('stg_resequencer__records') -%}
    {%- set is_ingested, after = settings().arrivals_relation is none, previous.get('arrivals_to') -%}
    {%- set has_records = records is not none and not (is_ingested and readable_relation('resequencer__arrivals') is none) -%}
    {%- set query -%}
        select cast(greatest(
            {{ previous.get('clock_us', -62135424000000000) }},
            unix_micros(current_timestamp()) - {{ settings().max_lag_us | tojson }},
            {{ passed_arrival('arrived_at') if has_records else 'null' }}
        ) as string)
        {%- if has_records %}
        from {{ records }}
        {%- if after is not none %}
        where {{ 'intake > ' ~ after if is_ingested else 'intake_cursor > ' ~ cursor_literal(after) }}
        {%- endif %}
        {%- endif %}
    {%- endset -%}
    {%- do return(run_query(query).rows[0][0] | int) -%}
{%- endmacro %}

{% macro note_on_quiet_clock(ledger, batch_number) -%}
    {#- A sentence on the messages or the settings that wait only for the clock, or none. -#}
    {%- if clock_choice() != 'newest' -%}{%- do return(none) -%}{%- endif -%}
    {%- set query -%}
        select count(*) from {{ ledger }}
        where disposition = 'pending' and batch_group = {{ batch_number }} and coalesce(due_at, waits_until) <= current_timestamp()
    {%- endset -%}
    {%- set count = run_query(query).rows[0][0] | int -%}
    {%- for name in _settings_for_silence() if not count and settings().max_lag_us is none -%}
        {%- do return('The clock is the newest arrival, so ' ~ name ~ ' does not act while the input is quiet. resequencer__max_lag ends that.') -%}
    {%- endfor -%}
    {%- do return(none if not count else
        counted(count, 'held message waits', 'held messages wait') ~ ' only for a newer arrival, which moves the clock. ' ~ (
            'If the input is quiet, resequencer__max_lag ends the wait.' if settings().max_lag_us is not none
            else "If the input can fall quiet, set resequencer__max_lag above your loader's longest delay."
            ~ ' If it is complete, set resequencer__as_of: now.'
        )
    ) -%}
{%- endmacro %}
