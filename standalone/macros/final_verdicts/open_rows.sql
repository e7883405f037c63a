{% macro open_rows_with_history(rule, previous_run) -%}
    {#- The open rows in the columns of typed_rows. Beside them are the settled numbers of `_history`, which are not `is_open`. -#}
    {%- set in_sequence = 'partition by sequence_hash, sequence_key' -%}
    {%- set clock = previous_run.clock_us | tojson -%}
    with _read_and_settled as (

        -- The union may widen the key's type, so its hash is computed again.
        select *, {{ resequencer.hash_of_key('sequence_key') }} as sequence_hash
        from (
            select
                sequence_key, number, arrived_us, false as is_history, is_stored, row_key, is_held, load, arrival,
                if(is_stored and row_key is null, null, input_row) as input_row,
                is_last, total, clock_us, fault, load_type,
                null as highest_released, null as released_count, null as last_number, null as announced_us
            from _read_rows
            union all
            select
                sequence_key, number, arrived_us, true as is_history, true as is_stored, null as row_key, false as is_held,
                null as load, null as arrival, null as input_row,
                null as is_last, null as total, null as clock_us, null as fault, null as load_type,
                highest_released, released_count, last_number, announced_us
            from _history
        )
        distribute by sequence_hash, sequence_key

    ),

    _matched as (

        -- Each stored row accounts for one input row with its load, its number and all its values.
        select
            *,
            sum(if(is_stored, -1, 1)) over (
                {{ in_sequence }}, is_history, number, load, arrival.row_hash order by is_stored desc rows unbounded preceding
            ) > 0 as is_unmatched
        from _read_and_settled

    ),

    _counted as (

        -- An edited input changes the values, so only the count decides how many rows are new. The unmatched ones are preferred.
        select
            *,
            sum(if(is_stored, -1, 1)) over (
                {{ in_sequence }}, is_history, number, load
                order by is_stored desc, is_unmatched asc, arrival asc rows unbounded preceding
            ) > 0 as is_new
        from _matched

    ),

    _with_facts as (

        select
            input_row, sequence_key, sequence_hash, number, is_last, total, fault, load_type, row_key, is_held, arrival,
            if(is_new, load, null) as load,
            not is_history as is_open,
            -- The effective arrival: a new row counts from the stored clock, so that it cannot change the past.
            if(is_new and arrived_us < {{ clock }}, {{ clock }}, arrived_us) as arrived_us,
            greatest(clock_us, {{ clock }}) as clock_us,
            case
                when is_history then 0
                when is_new then {{ previous_run.run + 1 }}
                else bigint(substring_index(row_key, '-', 1))
            end as landed_run,
            max(highest_released) over whole as highest_released,
            coalesce(max(released_count) over whole, 0) as released_count,
            max(last_number) over whole as last_number,
            max(announced_us) over whole as announced_us
        from _counted
        where is_history or is_new or row_key is not null
        window whole as ({{ in_sequence }})

    )

    -- Rows with one effective arrival are in the order of their runs. An earlier announcement comes before all of them.
    -- `if(false, …)` is a null of the right type.
    select
        input_row, sequence_key, sequence_hash, number, arrived_us, is_last, total, clock_us, fault,
        load, load_type, row_key, is_held, is_open, highest_released, released_count,
        struct(arrived_us as us, landed_run, arrival as within_run) as arrival,
        if(last_number is null, null, struct(
            struct(announced_us as us, 0L as landed_run, if(false, _with_facts.arrival, null) as within_run) as arrival,
            last_number as number
        )) as earlier_ending
    from _with_facts
    where is_open or number is not null
{%- endmacro %}
