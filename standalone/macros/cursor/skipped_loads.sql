{% macro check_skipped_loads(relation, loaded_at, lookback, cursor) -%}
    {#-
        Warns of rows that land below the cursor, as far as a run can see that without reading the old loads.
        Load numbers restart at or below the first load, so the rows up to that load are counted.
        Returns first_load, first_load_rows and unread_rows for the cursor, and the newest_load of the input.
    -#}
    {%- if cursor.load is none -%}{%- do return(resequencer._first_and_newest_load(relation, loaded_at, cursor)) -%}{%- endif -%}

    {%- set first_load = [cursor.first_load, cursor.load] | reject('none') | first -%}
    {%- set is_first = '(' ~ loaded_at ~ ') <= ' ~ resequencer.load_literal(first_load, cursor.type) -%}
    {%- set query -%}
        select to_json(struct(
            count_if(is_first) as first_rows,
            count_if(is_unread) as unread_rows,
            count_if(not is_unread) as skipped_first_rows,
            max({{ resequencer.load_for_cursor('load', resequencer.sql_text(cursor.type)) }}) as newest_load
        ))
        from (
            select {{ is_first }} as is_first, {{ cursor.unread_filter }} as is_unread, {{ resequencer.load_number(loaded_at) }} as load
            from {{ relation }}
            where {{ is_first }} or {{ cursor.unread_filter }}
        )
    {%- endset -%}
    {%- set found = fromjson(run_query(query).rows[0][0]) -%}

    {%- set gained = 0 if cursor.first_load_rows is none else found.first_rows - cursor.first_load_rows -%}
    {#- A first load that is still read may gain rows itself. Then the rows below it count as new only if all of them can be. -#}
    {%- set is_first_read = found.skipped_first_rows < found.first_rows -%}
    {%- set skipped = 0 if is_first_read and found.skipped_first_rows > gained else [gained, found.skipped_first_rows] | min -%}
    {%- set below = loaded_at ~ ' is below ' ~ resequencer.load_literal(cursor.load, cursor.type) -%}
    {%- set fix -%}
        Fix: run once with a lookback that covers them. If the loads have restarted, also give new ones higher values than all earlier ones.
    {%- endset -%}
    {%- if not found.unread_rows and run_query('select 1 from ' ~ relation ~ ' limit 1').rows -%}
        {%- do resequencer.warn_of_input('The run skips all rows, because ' ~ below ~ ' in the whole input. ' ~ fix) -%}
    {%- elif skipped > 0 -%}
        {%- do resequencer.warn_of_input('The run skips ' ~ skipped ~ ' new rows, because their ' ~ below ~ '. ' ~ fix) -%}
    {%- endif -%}
    {%- do return({
        'first_load': first_load, 'first_load_rows': found.first_rows, 'unread_rows': found.unread_rows,
        'newest_load': found.get('newest_load'),
    }) -%}
{%- endmacro %}

{% macro _first_and_newest_load(relation, loaded_at, cursor) -%}
    {%- set query -%}
        select to_json(struct(
            min(load) as first_load,
            min_by(row_count, load) as first_load_rows,
            max({{ resequencer.load_for_cursor('load', resequencer.sql_text(cursor.type)) }}) as newest_load
        ), map('ignoreNullFields', 'false'))
        from (
            select load, count(*) as row_count
            from (select {{ resequencer.load_number(loaded_at) }} as load from {{ relation }})
            group by load
        )
    {%- endset -%}
    {%- do return(fromjson(run_query(query).rows[0][0])) -%}
{%- endmacro %}
