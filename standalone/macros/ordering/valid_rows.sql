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
    {%- set faults = resequencer._faults_of_rows(relation, rule) -%}
    {%- set first = run_query('select ' ~ resequencer._advice(rule) ~ ' from (' ~ faults ~ ' limit 20)').rows | map(attribute=0) | list -%}
    {%- if first and none not in first and not run_query(faults ~ ' where fault is null limit 1').rows -%}
        {%- if stops -%}{%- do exceptions.raise_compiler_error(first[0]) -%}{%- endif -%}
        {%- do resequencer.warn_of_input(first[0]) -%}
    {%- endif -%}
    {%- do return(true) -%}
{%- endmacro %}

{% macro error_without_valid_rows(relation, rule) -%}
    {#- The same check within a query, for a CTE or for a view whose rows come later. It is SQL over judged_rows that is false or stops. -#}
    if(
        fault is not null and (select count(*) = 0 from ({{ resequencer._faults_of_rows(relation, rule) }} where fault is null limit 1)),
        raise_error({{ resequencer._advice(rule) }}),
        false
    )
{%- endmacro %}

{% macro _faults_of_rows(relation, rule) -%}
    select fault, number_type from ({{ resequencer.typed_rows(relation, dict(rule, clock='now()', tiebreak=[])) }})
{%- endmacro %}

{% macro _advice(rule) -%}
    {#- SQL over typed_rows for the error. It is null for a valid row. -#}
    {%- set whole_numbers, number = 'give whole numbers in the argument number, such as ', rule.number -%}
    {%- set and_start = ". If they do not begin at 1, also give start='auto' or the first number." -%}
    'No row of the input is valid. Fix: ' || case
    {%- for condition, fix in {
        "fault = 'no_arrival_time'":
            'give a timestamp or ISO 8601 text in the argument arrived_at, such as timestamp_millis(' ~ rule.arrived_at ~ ').',
        "fault = 'invalid_key' and number_type = 'date'": whole_numbers ~ 'unix_date(date(' ~ number ~ '))' ~ and_start,
        "fault = 'invalid_key' and number_type = 'timestamp'":
            whole_numbers ~ 'unix_seconds(timestamp(' ~ number ~ ')) div 3600 for hours' ~ and_start,
        "fault = 'invalid_key' and number_type = 'number'": whole_numbers ~ 'round(' ~ number ~ ' * 10) for steps of 0.1' ~ and_start,
        "fault = 'invalid_key'": whole_numbers ~ 'regexp_extract(' ~ number ~ ", '[0-9]+$', 0)" ~ and_start,
        "fault = 'missing_key'": 'give a column that is not null or empty in the argument number.',
        "fault = 'missing_sequence_id'": 'give columns that are not null or empty in the argument sequence.',
        "fault = 'undecodable'": 'give a boolean in the argument is_last, and a positive whole number in the argument total.',
    }.items() %}
        {#- An apostrophe would need a backslash, which dbt-glue removes. #}
        when {{ condition }} then concat_ws(char(39), {{ resequencer.text_literals(fix.split("'")) }})
    {%- endfor %}
    end
{%- endmacro %}
