{% macro check_skipped_loads(relation, loaded_at, cursor, fix=none, more={}) -%}
    {#-
        Warns of rows that land below the cursor, as far as a run can see that without reading the old loads.
        Load numbers restart at or below the first load, so the rows up to that load are counted.
        Returns the input's first_load, first_load_rows and newest_load, and whether it `has_warned`.
        `more` has further values to fetch with the same query, as {name: subquery}.
    -#}
    {%- if cursor.load is none -%}{%- do return(resequencer._first_and_newest_load(relation, loaded_at, cursor)) -%}{%- endif -%}

    {%- set first_load = [cursor.first_load, cursor.load] | reject('none') | first -%}
    {%- set is_first = resequencer.comparable_load(loaded_at, cursor.type) ~ ' <= ' ~ resequencer.load_literal(first_load, cursor.type) -%}
    {%- set query -%}
        select *{% for name, sql in more.items() %}, ({{ sql }}) as {{ name }}{% endfor %}
        from (
            select
                count_if(is_first) as first_load_rows,
                count_if(is_unread) as unread_rows,
                count_if(not is_unread) as skipped_first_rows,
                max({{ resequencer.load_for_cursor('load', 'load_type') }}) as newest_load
            from (
                select {{ is_first }} as is_first, {{ cursor.unread_filter }} as is_unread, {{ resequencer._load(loaded_at, cursor) }}
                from {{ relation }}
                where {{ is_first }} or {{ cursor.unread_filter }}
            )
        )
    {%- endset -%}
    {%- set found = resequencer.first_row(query) -%}

    {%- set gained = 0 if cursor.first_load_rows is none else found.first_load_rows - cursor.first_load_rows -%}
    {#- A first load that is still read may gain rows itself. Then the rows below it count as new only if all of them can be. -#}
    {%- set is_first_read = found.skipped_first_rows < found.first_load_rows -%}
    {%- set skipped = 0 if is_first_read and found.skipped_first_rows > gained else [gained, found.skipped_first_rows] | min -%}
    {%- set below = loaded_at ~ ' is below ' ~ resequencer.shown_load(cursor.load, cursor.type) -%}
    {%- set fix = fix or 'run once with a lookback that covers them.'
        ~ ' If the loads have restarted, also give new ones higher values than all earlier ones.' -%}

    {%- set warnings = [] -%}
    {%- if not found.unread_rows and run_query('select 1 from ' ~ relation ~ ' limit 1').rows -%}
        {%- do warnings.append('The run skips all rows, because ' ~ below ~ ' in the whole input. Fix: ' ~ fix) -%}
    {%- elif skipped > 0 -%}
        {%- do warnings.append('The run skips ' ~ skipped ~ ' new rows, because their ' ~ below ~ '. Fix: ' ~ fix) -%}
    {%- elif resequencer._is_epoch_in_future(relation, loaded_at, cursor, first_load) -%}
        {%- do warnings.append(
            'The newest load looks like an epoch time far in the future, and the run skips each row whose ' ~ below ~ '.'
            ~ ' Fix: convert loaded_at with timestamp_seconds, timestamp_millis or timestamp_micros. A time in the future hides no load.'
        ) -%}
    {%- endif -%}
    {%- for text in warnings -%}{%- do resequencer.warn_of_input(text) -%}{%- endfor -%}
    {%- do return(dict(found, first_load=first_load, has_warned=warnings | length > 0)) -%}
{%- endmacro %}

{% macro shown_load(load, type) -%}
    {#- A load for a message. -#}
    {%- do return('the newest stored load' if resequencer.is_text_load(type) else resequencer.load_literal(load, type)) -%}
{%- endmacro %}

{% macro _load(loaded_at, cursor) -%}
    {{ resequencer.load_number(loaded_at, cursor.input_type) }} as load,
    {{ resequencer.type_of_load(loaded_at, cursor.input_type) }} as load_type
{%- endmacro %}

{% macro _first_and_newest_load(relation, loaded_at, cursor) -%}
    {%- set query -%}
        select
            min(load) as first_load,
            min_by(row_count, load) as first_load_rows,
            max({{ resequencer.load_for_cursor('load', 'load_type') }}) as newest_load,
            max(load in {{ resequencer.loads_of_now() }}) as is_time_of_query,
            max(load_type) as load_type,
            sum(row_count) as row_count
        from (
            select load, load_type, count(*) as row_count
            from (select {{ resequencer._load(loaded_at, cursor) }} from {{ relation }})
            group by load, load_type
        )
    {%- endset -%}
    {%- set found = resequencer.first_row(query) -%}
    {%- do resequencer.check_load_type(found.load_type, loaded_at, cursor.lookback) if found.load_type -%}
    {%- if found.row_count and found.first_load is none -%}
        {%- do resequencer.warn_of_input(
            'No row has a load, so each run reads the whole input. ' ~ loaded_at ~ ' is always null, or text of another form.'
            ~ ' Fix: give loaded_at a number, a date or a time. Text such as 1772445600.776939 or 2026-01-31 needs no cast.'
        ) -%}
    {%- endif -%}
    {%- do return(found) -%}
{%- endmacro %}

{% macro _is_epoch_in_future(relation, loaded_at, cursor, first_load) -%}
    {#- The first load shows the unit: it is a time since 2001 in seconds, milliseconds, microseconds or nanoseconds. -#}
    {%- set now = run_started_at.timestamp() | int -%}
    {%- for unit in [10 ** 3, 10 ** 6, 10 ** 9] if first_load >= 10 ** 9 * unit and first_load <= now * unit -%}
        {%- do return(cursor.load > (now + 86400) * unit) -%}
    {%- endfor -%}
    {%- if resequencer.is_text_load(cursor.type) or not (first_load >= 10 ** 9 and first_load <= now and cursor.load > now + 86400) -%}
        {%- do return(false) -%}
    {%- endif -%}

    {#- An ordinary counter can pass the same values as seconds. It does not leap from the past to the cursor. -#}
    {%- set query = 'select max(' ~ loaded_at ~ ') <= ' ~ now ~ ' from ' ~ relation ~ ' where not ' ~ cursor.unread_filter -%}
    {%- do return(true if run_query(query).rows[0][0] else false) -%}
{%- endmacro %}
