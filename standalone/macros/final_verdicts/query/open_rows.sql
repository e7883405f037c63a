{% macro open_rows_with_history(rule, plan) -%}
    {#- The steps up to `_open_rows`, which has the columns of `_valid_rows`. It also has the settled numbers of `_history`. -#}
    {%- set in_sequence, clock = 'partition by sequence_hash, sequence_key', plan.clock_us -%}
    {%- set of_row = ['input_row', 'clock_us'] + resequencer.optional_columns(rule) -%}
    {%- do of_row.append('load') if resequencer.keeps_load(plan) -%}
    {%- do of_row.append('given_number') if rule.is_sorted or plan.checks_load -%}
    {%- do of_row.append('given_time') if plan.checks_load -%}
    {%- set of_history = [] -%}
    {%- for name in of_row -%}{%- do of_history.append(name if name in ['message_id', 'content'] else 'null') -%}{%- endfor -%}
    {#- A pending row stores only its effective arrival. The counter in its key still orders the copies that landed in one run. -#}
    {%- set own_us = 'arrived_us' if resequencer.compares_arrivals(rule)
        else "if(goes_on, nvl(bigint(substring_index(stored.open_key, '-', -1)), arrived_us), arrived_us)" -%}
    {%- set rows = '_guarded_rows' if plan.is_guarded else '_valid_rows' -%}
    {%- if plan.cursor.rereads -%}
    {{ resequencer.unsettled_rows(rows, of_row, rule, plan) }}

    {% endif -%}
    _read_and_settled as (

        -- The new and the pending rows, and the history of their sequences. A row `goes_on` if its wait began in an earlier run.
        select {{ '/*+ coalesce(1) */ ' if plan.is_small }}*, {{ resequencer.sequence_hash(rule) }} as sequence_hash
        from (
            select
                sequence_key, number, arrived_us, null as history, fault, stored,
                {{ 'goes_on' if plan.cursor.rereads else 'stored is not null as goes_on' }}, {{ of_row | join(', ') }}
            from {{ '_unsettled_rows' if plan.cursor.rereads else rows }}
            union all
            select sequence_key, number, arrived_us, history, null, null, true, {{ of_history | join(', ') }} from _history
        )

    ),

    _open_rows as (

        -- A new row counts from the previous run's clock, so that it cannot change the past. That is its effective arrival.
        select
            sequence_key, sequence_hash, number, {{ own_us }} as own_us, fault, stored, goes_on, {{ of_row | join(', ') }},
            history is null as is_open,
            {%- if clock is none %}
            arrived_us,
            {%- else %}
            if(not goes_on and arrived_us < {{ clock }}, {{ clock }}, arrived_us) as arrived_us,
            {%- endif %}
            if(goes_on, nvl(bigint(substring_index(stored.open_key, '-', 1)), 0), {{ plan.run + 1 }}) as landed_run,
            {%- if rule.has_last %}
            max(history.last_number) over whole as last_number,
            max(history.announced_us) over whole as announced_us,
            {%- endif %}
            {%- if rule.mixes_keys %}
            max(history.has_released_times) over whole as has_released_times,
            {%- endif %}
            max(history.highest_released) over whole as highest_released,
            coalesce(max(history.released_count) over whole, 0) as released_count
        from _read_and_settled
        window whole as ({{ in_sequence }})

    ),
{%- endmacro %}
