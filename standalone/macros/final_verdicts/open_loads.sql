{#-
    The model stores each row with its load, so it needs no list of the loads that it has read.
    A load is open if the input has rows in it, and they are not exactly the model's. Only open loads are matched row by row.
    Each row may have its own load time, so loads are compared in ranges. A range is a thousandth as wide as its distance from the cursor.
-#}

{% macro loads_to_read(relation, rule, stored, cursor, can_compare) -%}
    {#-
        Returns the cursor with these entries:
          unread_filter  the condition for the input rows that this run reads
          open_loads     the step `_open_loads`, if that condition needs it
          rereads        whether the model may have rows that meet it
          is_fixed       whether the run stores exactly the load `reached`. Rows that land after the comparison then cannot move the cursor
          previous_load  the lowest load that the run which last moved the cursor has read
    -#}
    {%- set cursor = dict(cursor, open_loads=none, rereads=true, is_fixed=false, previous_load=cursor.load) -%}
    {%- set is_all = rule.lookback == 'all' -%}
    {%- if resequencer.is_partial_run() -%}
        {%- do return(dict(cursor, unread_filter='false') if resequencer.is_incremental_model() else cursor) -%}
    {%- elif cursor.load is none -%}
        {%- do return(resequencer._with_first_load(relation, rule, cursor) if can_compare else cursor) -%}
    {%- endif -%}

    {%- set found = resequencer._compare_loads(relation, rule, stored, cursor) if can_compare else {} -%}
    {%- do cursor.update(first_load_rows=found.get('first_load_rows')) if can_compare or is_all -%}

    {#- A pre-hook runs after this macro and may bring any load. So only the query itself can compare them. -#}
    {%- if not can_compare or resequencer.has_pre_hook() -%}
        {%- if is_all -%}
            {%- set range = resequencer._range_of(resequencer.load_number(rule.loaded_at, cursor.input_type), cursor) -%}
            {%- do cursor.update(
                unread_filter=range ~ ' in (select load_range from _open_loads)',
                open_loads=resequencer._open_loads(relation, rule, cursor)
            ) -%}
        {%- endif -%}
        {%- do return(cursor) -%}
    {%- endif -%}

    {%- set cursor = resequencer.cursor_up_to(cursor, found.newest_load) -%}
    {%- set lowest_read = (found.open_ranges | map(attribute='low') | reject('none') | list + [cursor.load + 1]) | min -%}
    {%- do return(dict(
        cursor,
        unread_filter=resequencer._is_in_ranges(found.open_ranges, rule.loaded_at, cursor),
        rereads=found.open_ranges | length > 0 or found.has_stored_above,
        is_fixed=true,
        previous_load=lowest_read if cursor.has_passed_loads else stored.previous_load
    )) -%}
{%- endmacro %}

{% macro _with_first_load(relation, rule, cursor) -%}
    {%- set found = resequencer.check_skipped_loads(relation, rule.loaded_at, cursor) -%}
    {%- do exceptions.raise_compiler_error(resequencer.time_of_query_error()) if found.is_time_of_query -%}
    {%- do return(dict(
        resequencer.cursor_up_to(cursor, found.newest_load), is_fixed=not resequencer.has_pre_hook(), type=found.load_type or cursor.type,
        first_load=found.first_load, first_load_rows=found.first_load_rows, previous_load=found.first_load
    )) -%}
{%- endmacro %}

{% macro _compare_loads(relation, rule, stored, cursor) -%}
    {#- Asks for the open ranges below the cursor, and warns of rows that the run skips or judges too late. -#}
    {%- set is_all = rule.lookback == 'all' -%}
    {%- set is_read = 'true' if is_all else cursor.unread_filter -%}
    {%- set is_compared = is_read -%}
    {%- if not is_all and stored.previous_load is not none -%}
        {%- set is_compared = is_read ~ ' or ' ~ resequencer.is_from_cursor_on(stored.previous_load, cursor.type, rule.loaded_at, none) -%}
    {%- endif -%}
    {%- set lags = 'false' -%}
    {%- if rule.clock.is_current_time and rule.bake_us is not none -%}
        {%- set arrived_us = resequencer.microseconds_of_time(rule.arrived_at, rule.types.get(rule.arrived_at)) -%}
        {%- set lags = arrived_us ~ ' < ' ~ (stored.clock_us - rule.bake_us) -%}
    {%- endif -%}

    {%- set query -%}
        select struct(
            sort_array(collect_list(if(is_read and is_open and load_range <> -1, struct(load_range, low, high), null))) as open_ranges,
            count_if(load_range = -1 and stored_rows > 0) > 0 as has_stored_above,
            max(newest_load) as newest_load,
            max(high in {{ resequencer.loads_of_now() }}) as is_time_of_query,
            sum(if(is_read, 0, greatest(input_rows - stored_rows, 0))) as skipped_rows,
            sum(if(is_read, greatest(lagging_rows - stored_rows, 0), 0)) as lagging_rows
        ) as compared
        from (
            select
                load_range, is_read, min(load) as low, max(load) as high,
                {{ resequencer._is_open() }} as is_open,
                count_if(sign > 0) as input_rows,
                count_if(sign < 0) as stored_rows,
                count_if(lags) as lagging_rows,
                max(if(load_range = -1, {{ resequencer.load_for_cursor('load', 'load_type') }}, null)) as newest_load
            from ({{ resequencer._rows_of_both(relation, rule, cursor, is_compared, {
                'is_read': [is_read, is_read],
                'lags': [lags, 'false'],
                'load_type': [resequencer.type_of_load(rule.loaded_at, cursor.input_type), 'null'],
            }) }})
            group by load_range, is_read
        )
    {%- endset -%}

    {%- set fix = "give lookback='all'. The next run then judges the skipped rows that the input still has." -%}
    {%- if is_all -%}
        {%- set found = resequencer.first_row(query) -%}
    {%- else -%}
        {%- set found = resequencer.check_skipped_loads(relation, rule.loaded_at, cursor, fix, {'compared': query}) -%}
    {%- endif -%}
    {%- do exceptions.raise_compiler_error(resequencer.time_of_query_error()) if found.compared.is_time_of_query -%}
    {%- if found.compared.skipped_rows and not found.has_warned -%}
        {%- do resequencer.warn_of_input(
            'The run skips rows without a verdict, because their ' ~ rule.loaded_at ~ ' is below '
            ~ resequencer.shown_load(cursor.load, cursor.type) ~ '. It has found ' ~ found.compared.skipped_rows ~ '. Fix: ' ~ fix
        ) -%}
    {%- endif -%}
    {%- if found.compared.lagging_rows -%}
        {%- do resequencer.warn_of_input(
            "New rows lie more than the bake time behind the previous run's clock, so punctual rows can be late. This run has "
            ~ found.compared.lagging_rows ~ " of them. Fix: give as_of='newest'. The clock then waits for the data, and follows it."
        ) -%}
    {%- endif -%}
    {%- do return(dict(found.compared, first_load_rows=found.get('first_load_rows'))) -%}
{%- endmacro %}

{% macro _open_loads(relation, rule, cursor) -%}
    _load_checksums as (

        -- One row per input row and per stored row. A range has the loads with about the same distance from the cursor.
        {{ resequencer._rows_of_both(relation, rule, cursor, 'true', {}) }}

    ),

    _open_loads as (

        -- The ranges in which the input has other rows than the model.
        select load_range from _load_checksums group by load_range having {{ resequencer._is_open() }}

    ),
{%- endmacro %}

{% macro _is_open() -%}
    max(sign) > 0 and (sum(sign) <> 0 or sum(sign * checksum) <> 0)
{%- endmacro %}

{% macro _rows_of_both(relation, rule, cursor, filter, more) -%}
    {#-
        A count alone would miss a row that has landed in place of a deleted one. The hash follows the union, which gives both sides
        the same types. It has 36 bits, so that its sum does not overflow. `more` has columns as {name: [SQL of the input, of the model]}.
    -#}
    {%- set key = rule.sequence + [resequencer.number_of(rule, rule.number)] + rule.message_id -%}
        select
            {{ (['sign', 'load'] + more | list) | join(', ') }},
            {{ resequencer._range_of('load', cursor) }} as load_range,
            shiftright(xxhash64(load{% for sql in key %}, key_{{ loop.index }}{% endfor %}), 28) as checksum
        from (
            {%- for table in [relation, this] %}
            {%- set side = loop.index0 %}
            select
                {{ 1 - 2 * side }} as sign,
                {%- for sql in key %} {{ sql }} as key_{{ loop.index }},{% endfor %}
                {%- for name, sql in more.items() %}
                {{ sql[side] }} as {{ name }},
                {%- endfor %}
                {{ resequencer.load_number(rule.loaded_at, cursor.input_type) | indent(8) }} as load
            from {{ table }}{% if filter != 'true' %} where {{ filter }}{% endif %}
            {%- if loop.first %}
            union all
            {%- endif %}
            {%- endfor %}
        )
{%- endmacro %}

{% macro _range_of(load, cursor) -%}
    {#- The range is -1 above the cursor, and -2 without a load. -#}
    coalesce(if({{ load }} > {{ cursor.load }}, -1, floor(1000 * ln(1 + ({{ cursor.load }}D - {{ load }})))), -2)
{%- endmacro %}

{% macro _is_in_ranges(ranges, loaded_at, cursor) -%}
    {#- The loads above the cursor, and the open ranges. Those are joined into at most 20 conditions, across their smallest gaps. -#}
    {%- set value, numbered = resequencer.comparable_load(loaded_at, cursor.type), ranges | rejectattr('low', 'none') | list -%}
    {%- set gaps = [] -%}
    {%- for range in numbered[1:] -%}
        {%- do gaps.append([range.load_range - numbered[loop.index0].load_range, loop.index]) -%}
    {%- endfor -%}
    {%- set cuts = [0] + (gaps | sort)[-19:] | map(attribute=1) | sort + [numbered | length] -%}

    {%- set conditions = [value ~ ' > ' ~ resequencer.load_literal(cursor.load, cursor.type)] -%}
    {%- for cut in cuts[:-1] if numbered -%}
        {%- set low, high = numbered[cuts[loop.index] - 1].low, numbered[cut].high -%}
        {%- do conditions.append(
            value ~ ' between ' ~ resequencer.load_literal(low, cursor.type) ~ ' and ' ~ resequencer.load_literal(high, cursor.type)
        ) -%}
    {%- endfor -%}
    {%- do conditions.append(value ~ ' is null') if numbered | length < ranges | length -%}
    {%- do return(conditions[0] if conditions | length == 1 else '(' ~ conditions | join(' or ') ~ ')') -%}
{%- endmacro %}
