{% macro final_verdicts(relation, rule, previous_run) -%}
    {#-
        resequence with loaded_at. The model's own rows are its state, and judged_rows has the ordering rules.
          rule          the arguments (ordering_rule)
          previous_run  the stored clock, cursor and run number (previous_run.sql)
        An open row is a new or a pending one. Only open rows are in the result, so dbt's merge changes no settled row.
    -#}
    {%- set names = previous_run.names -%}
    select * from (
    with {% if previous_run.cursor.open_loads -%}
    _open_loads as (

        -- The ranges of loads in which the input and the model differ.
        {{ previous_run.cursor.open_loads }}

    ),

    {% endif -%}
    _read_rows as (

        -- The input's rows from the cursor on. A later run adds the pending rows, and the stored rows of the loads that it reads again.
        {{ resequencer.read_rows(relation, rule, previous_run) }}

    ),

    {% if previous_run.exists -%}
    _history as (

        -- For each sequence with open rows: how far it has been released, and the settled numbers that an open row can repeat.
        {{ resequencer.history_of_open_sequences(rule, previous_run) }}

    ),

    _open_rows as (

        -- A row that was read before ends here. The others get the facts of their sequence's history, and their effective arrival.
        {{ resequencer.open_rows_with_history(rule, previous_run) }}

    ),

    {% else -%}
    _open_rows as (

        select *, true as is_open, 0L as released_count from _read_rows

    ),

    {% endif -%}
    _judged as (

        {{ resequencer.judged_rows('select * from _open_rows', rule, previous_run.earlier) }}

    )

    select
        {{ resequencer.verdict_columns(rule.prefix, 'released_count + accepted_count') }},
        {{ resequencer.key_of_open_row(previous_run) }} as {{ names.row_key }},
        if(verdict = 'pending', null, {{ previous_run.run + 1 }}L) as {{ names.settled_run }},
        -- The later runs, status_of_verdicts and gaps_of_verdicts read these columns.
        number as {{ names.number }},
        arrived_us as {{ names.arrived_us }},
        if(own_rejection is null and arrived_us = ending.arrival.us and announced_last = ending.number, announced_last, null)
            as {{ names.last_number }},
        {{ resequencer.unannounced_total(rule, 'total') }} as {{ names.total }},
        {{ rule.start }} as {{ names.start }},
        {{ previous_run.run + 1 }}L as {{ names.run }},
        {%- if previous_run.cursor.is_fixed %}
        {{ previous_run.cursor.reached }}L as {{ names.last_load }},
        {%- else %}
        greatest({{ resequencer.load_for_cursor('load', 'load_type') }}, {{ previous_run.cursor.reached | tojson }})
            as {{ names.last_load }},
        {%- endif %}
        {{ resequencer.facts_of_run(rule, previous_run) }} as {{ names.last_run }}
    from _judged
    where is_open
    )
{%- endmacro %}

{% macro key_of_open_row(previous_run) -%}
    {#- SQL over judged_rows. A key is the run in which the row landed, a hash of its sequence, and a counter. A pending row keeps it. -#}
    {%- set new_key -%}
        concat_ws('-', '{{ previous_run.run + 1 }}', hex(xxhash64(sequence_hash, to_json(sequence_key))), string(row_count))
    {%- endset -%}
    {%- if previous_run.exists -%}
        case
            when is_held and reason = 'duplicate' then raise_error({{ resequencer.sql_text(resequencer.stored_twice_error()) }} || row_key)
            else coalesce(row_key, {{ new_key }})
        end
    {%- else -%}
        {{ new_key }}
    {%- endif -%}
{%- endmacro %}
