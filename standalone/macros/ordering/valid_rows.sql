{% macro check_valid_rows(relation, rule, stops=false, is_first_run=false) -%}
    {#-
        Warns if the input has rows and none is valid. A result that would not show the failures `stops` instead.
        Only a build that creates the model checks, unless the caller knows that it `is_first_run`. Returns whether it could check.
    -#}
    {%- set expressions = rule.sequence + [rule.number, rule.arrived_at, rule.is_last, rule.total] -%}
    {%- set can_check = resequencer.can_be_queried if is_first_run else resequencer.can_check_input -%}
    {%- if not can_check(relation, expressions) -%}
        {%- do return(false) -%}
    {%- endif -%}
    {%- set checked = dict(rule, clock={}, tiebreak=[], message_id=[], content=none, end=none) -%}
    {%- set faults -%}
        with {{ resequencer.input_rows(relation, checked, 'null') }}
        {{ resequencer.typed_rows(checked) }}
        _faults as (select given_number, number, {{ resequencer.fault_of_row(rule) }} as fault from _typed_rows)
    {%- endset -%}
    {%- set first = run_query(faults ~ ' select ' ~ resequencer._advice(rule) ~ ' from _faults limit 20').rows | map(attribute=0) | list -%}
    {%- if first and none not in first and not run_query(faults ~ ' select 1 from _faults where fault is null limit 1').rows -%}
        {%- if stops -%}{%- do exceptions.raise_compiler_error(first[0]) -%}{%- endif -%}
        {%- do resequencer.warn_of_input(first[0]) -%}
    {%- endif -%}
    {#- Any other first build stops in its own query. Final verdicts have their own warning. -#}
    {%- if rule.assumes_start and not rule.loaded_at and (config.get('materialized') == 'view' or not rule.is_first_build) -%}
        {%- for _ in run_query(faults ~ ' select 1 from _faults where number = 0 and fault is null limit 1').rows -%}
            {%- do (exceptions.raise_compiler_error if rule.is_first_build else resequencer.warn_of_input)(resequencer.zero_error()) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do return(true) -%}
{%- endmacro %}

{% macro rows_unless_all_fail(rule) -%}
    {#- The same check as a step, for a CTE or for a view whose rows come later. `_valid_rows` must have kept given_number. -#}
    _guarded_rows as (

        -- The query stops if no row is valid.
        select *
        from _valid_rows
        where case
            when fault is null or (select count(*) > 0 from (select 1 from _valid_rows where fault is null limit 1)) then true
            else raise_error({{ resequencer._advice(rule) }})
        end

    ),
{%- endmacro %}

{% macro _advice(rule) -%}
    {#- SQL over fault and given_number for the error. It is null for a valid row. Text may have a date, too. -#}
    {%- set whole_numbers, number = 'give whole numbers in the argument number, such as ', rule.number -%}
    {%- set and_start = ". If they do not begin at 1, also give start='auto' or the first number." -%}
    {%- set looks_like = "fault = 'invalid_key' and string(given_number) rlike " -%}
    {%- set by_key = '' if rule.needs_numbers else 'give a time as sort_key instead of number, with a bake_time. To count periods, ' -%}
    {%- set fixes = {
        "fault = 'no_arrival_time'": rule.arrived_at
            and 'give a timestamp or ISO 8601 text in the argument arrived_at, such as timestamp_millis(' ~ rule.arrived_at ~ ').',
        "fault = 'missing_key'":
            'give a column that is not null or empty in the argument ' ~ ('sort_key.' if rule.is_sorted else 'number.'),
        "fault = 'missing_sequence_id'": rule.sequence and 'give columns that are not null or empty in the argument sequence.',
        "fault = 'undecodable'": (rule.is_last or rule.total)
            and 'give a boolean in the argument is_last, and a positive whole number in the argument total.',
    } -%}
    {%- do fixes.update({
        looks_like ~ "'^[0-9]{4}-[0-9]{2}-[0-9]{2}$'": by_key ~ whole_numbers ~ 'unix_date(date(' ~ number ~ '))' ~ and_start,
        looks_like ~ "'^[0-9]{4}-[0-9]{2}-[0-9]{2}[T ]'":
            by_key ~ whole_numbers ~ 'unix_seconds(timestamp(' ~ number ~ ')) div 3600 for hours' ~ and_start,
        looks_like ~ "'^-?[0-9]*[.][0-9]+$'": whole_numbers ~ 'round(' ~ number ~ ' * 10) for steps of 0.1' ~ and_start,
        "fault = 'invalid_key'": whole_numbers ~ 'regexp_extract(' ~ number ~ ", '[0-9]+$', 0)" ~ and_start,
    }) if not rule.is_sorted and not resequencer.always_fits_bigint(rule.types.get(number)) -%}
    {%- do fixes.update({
        "fault = 'invalid_key'": 'give timestamps, dates, ISO 8601 text or numbers in the argument sort_key. Convert other forms,'
            ~ ' as with to_timestamp or a cast. To order text byte by byte, write binary() around it.',
    }) if rule.is_sorted -%}
    'No row of the input is valid. Fix: ' || case
                {%- for condition, fix in fixes.items() if fix %}
                when {{ condition }}
                    then {{ resequencer.sql_text(fix) }}
                {%- endfor %}
            end
{%- endmacro %}
