{% macro loads_of_input(relation, loaded_at, cursor, identity=[], groups={}, filter='true', counts_input=false) -%}
    {#-
        Scans the input's loads, and the SQL in the list `identity` that tells its rows apart. `groups` is {name: SQL over `load`}.
        Returns the `lowest` load, the `newest` one that a cursor counts, the `type` of the loads, and these `groups`:
          low, high     the bounds of the group's loads. They are none for rows without a load
          row_count     the number of its rows
          future_count  the number of those whose load lies in the future
          checksum      a sum of their hashes. A count alone would miss a row that has landed in place of a deleted one
          bad_count     the number of its rows for which the cursor's SQL `is_bad` is true
        With `counts_input`, it adds the `input_count` of the same moment, which ignores the filter.
    -#}
    {%- set query -%}
        select
            {%- for name, sql in groups.items() %}
            {{ sql }} as {{ name }},
            {%- endfor %}
            min(load) as low,
            max(load) as high,
            max({{ resequencer.load_for_cursor('load', 'load_type') }}) as newest,
            max(load) in {{ resequencer.loads_of_now() }} as is_time_of_query,
            max(load_type = 'time text') as is_time_text,
            count(*) as row_count,
            count_if(is_bad{{ ' and load > ' ~ cursor.load if cursor.is_bad and cursor.load is not none }}) as bad_count,
            count(load) - count({{ resequencer.load_for_cursor('load', 'load_type') }}) as future_count,
            sum({{ resequencer.row_checksum(identity) }}) as checksum
        from (
            select
                {%- for sql in identity %} {{ sql }} as key_{{ loop.index }},{% endfor %}
                {{ cursor.is_bad or 'false' }} as is_bad,
                {{ resequencer.load_number(loaded_at, cursor.input_type) }} as load,
                {{ resequencer.type_of_load(loaded_at, cursor.input_type) }} as load_type
            from {{ relation }}
            where {{ filter }}
        )
        {%- if groups %}
        group by {{ range(1, groups | length + 1) | join(', ') }}
        {%- endif %}
    {%- endset -%}
    {%- set counted = 'select (select count(*) from ' ~ relation ~ ') as input_count, collect_list(struct(*)) as loads' -%}
    {%- set answer = resequencer.first_row(counted ~ ' from (' ~ query ~ ')') if counts_input
        else {'loads': resequencer.all_rows(query)} -%}
    {%- set found = answer.loads | selectattr('row_count') | list -%}
    {%- set type = 'time text' if found | selectattr('is_time_text') | list else cursor.type -%}
    {%- do resequencer.check_load_type(type, loaded_at, cursor.lookback) if type -%}

    {%- set lowest = (found | map(attribute='low') | reject('none') | sort + [none]) | first -%}
    {%- if found and lowest is none and cursor.load is none -%}
        {%- do resequencer.warn_of_input(
            'No row has a load, so each run reads the whole input. ' ~ loaded_at ~ ' is always null, or text of another form.'
            ~ ' Fix: give loaded_at a number, a date or a time. Text such as 1772445600.776939 or 2026-01-31 needs no cast.'
        ) -%}
    {%- endif -%}
    {%- do return({
        'groups': found,
        'lowest': lowest,
        'newest': ([none] + found | map(attribute='newest') | reject('none') | sort) | last,
        'type': type,
        'input_count': answer.get('input_count'),
    }) -%}
{%- endmacro %}

{% macro row_checksum(identity) -%}
    {#- SQL over `load` and key_1, key_2, … It has 36 bits, so that a sum does not overflow. -#}
    shiftright(xxhash64(load{% for sql in identity %}, key_{{ loop.index }}{% endfor %}), 28)
{%- endmacro %}

{% macro range_of_load(load, cursor) -%}
    {#- A range is a thousandth as wide as its distance from the cursor. It is 0 at the cursor, -1 above it, and -2 without a load. -#}
    {%- if load | length > 100 -%}
        {%- do return(resequencer.with_value('_load', load, resequencer.range_of_load('_load', cursor))) -%}
    {%- endif -%}
    coalesce(if({{ load }} > {{ cursor }}, -1, floor(1000 * ln(1 + (double({{ cursor }}) - {{ load }})))), -2)
{%- endmacro %}

{% macro is_open_range(sign) -%}
    {#- Whether the input has other rows in a range than the stored ones. `sign` is 1 or -1. Rows have a `checksum`. -#}
    max({{ sign }}) > 0 and (sum({{ sign }}) <> 0 or sum({{ sign }} * checksum) <> 0)
{%- endmacro %}

{% macro conditions_of_ranges(ranges, loaded_at, type) -%}
    {#- Conditions that cover the loads from `low` to `high` of each range. Ranges are joined across their smallest gaps, to at most 20. -#}
    {%- set is_text = resequencer.is_text_load(type) -%}
    {%- set value = '_load' if is_text else resequencer.comparable_load(loaded_at, type) -%}
    {%- set numbered, gaps = ranges | rejectattr('low', 'none') | sort(attribute='low'), [] -%}
    {%- for range in numbered[1:] -%}{%- do gaps.append([range.low - numbered[loop.index0].high, loop.index]) -%}{%- endfor -%}
    {%- set cuts = [0] + (gaps | sort)[-19:] | map(attribute=1) | sort + [numbered | length] -%}

    {%- set conditions = [] -%}
    {%- for cut in cuts[:-1] if numbered -%}
        {%- set low, high = numbered[cut].low, numbered[cut:cuts[loop.index]] | map(attribute='high') | max -%}
        {%- do conditions.append(
            value ~ ' between ' ~ resequencer.load_literal(low, type) ~ ' and ' ~ resequencer.load_literal(high, type)
        ) -%}
    {%- endfor -%}
    {%- do conditions.append(value ~ ' is null') if numbered | length < ranges | length -%}
    {%- if not (is_text and conditions) -%}{%- do return(conditions) -%}{%- endif -%}
    {#- The load of a text is long SQL, so it is written once. -#}
    {%- do return([resequencer.with_value('_load', resequencer.comparable_load(loaded_at, type), conditions | join(' or '))]) -%}
{%- endmacro %}
