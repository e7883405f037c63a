{% macro check_skipped_loads(relation, loaded_at, lookback, cursor) -%}
    {#-
        Warns of rows that land below the cursor, as far as a run can see that without reading the old loads.
        Load numbers restart at or below the first load, so the rows up to that load are counted. Returns the cursor with that count.
    -#}
    {%- if cursor.first_load is none -%}
        {%- set cursor = dict(cursor, **resequencer._first_load_of_input(relation, loaded_at)) -%}
    {%- endif -%}
    {%- if cursor.load is none or cursor.first_load is none -%}{%- do return(cursor) -%}{%- endif -%}

    {%- set is_first = '(' ~ loaded_at ~ ') <= ' ~ resequencer.load_literal(cursor.first_load, cursor.type) -%}
    {%- set query -%}
        select to_json(struct(count_if({{ is_first }}) as first_rows, count_if({{ cursor.unread_filter }}) as unread_rows))
        from {{ relation }}
        where {{ is_first }} or {{ cursor.unread_filter }}
    {%- endset -%}
    {%- set counts = fromjson(run_query(query).rows[0][0]) -%}
    {%- set is_first_skipped = cursor.first_load < cursor.load - resequencer.lookback_in(lookback, cursor.type) -%}
    {%- set fix -%}
        Fix: give new loads a higher value than all earlier ones, and run once with a lookback that covers the skipped rows.
    {%- endset -%}
    {%- if not counts.unread_rows and run_query('select 1 from ' ~ relation ~ ' limit 1').rows -%}
        {%- do resequencer.warn_of_input(
            'The run reads no row, because ' ~ loaded_at ~ ' is below ' ~ resequencer.load_literal(cursor.load, cursor.type)
            ~ ' in the whole input. The loads may have restarted. ' ~ fix
        ) -%}
    {%- elif is_first_skipped and counts.first_rows > cursor.first_load_rows -%}
        {%- do resequencer.warn_of_input(
            'The run skips ' ~ (counts.first_rows - cursor.first_load_rows) ~ ' new rows, because their ' ~ loaded_at ~ ' is below '
            ~ resequencer.load_literal(cursor.load, cursor.type) ~ '. The loads may have restarted. ' ~ fix
        ) -%}
    {%- endif -%}
    {%- do return(dict(cursor, first_load_rows=counts.first_rows)) -%}
{%- endmacro %}

{% macro _first_load_of_input(relation, loaded_at) -%}
    {%- set query -%}
        select to_json(struct(load as first_load, count(*) as first_load_rows))
        from (select {{ resequencer.load_number(loaded_at) }} as load from {{ relation }})
        where load is not null
        group by load
        order by load
        limit 1
    {%- endset -%}
    {%- for row in run_query(query).rows -%}{%- do return(fromjson(row[0])) -%}{%- endfor -%}
    {%- do return({}) -%}
{%- endmacro %}
