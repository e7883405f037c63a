{% macro check_valid_rows(relation, rule, stops=false) -%}
    {#-
        Warns if the input has rows and none is valid. A result that would not show the failures `stops` instead.
        Returns whether it could check.
    -#}
    {%- if not resequencer.can_check_input(relation, rule.sequence + [rule.number, rule.arrived_at, rule.is_last, rule.total]) -%}
        {%- do return(false) -%}
    {%- endif -%}
    {%- set faults = resequencer._faults_of_rows(relation, rule) -%}
    {%- set first = run_query(faults ~ ' limit 20').rows | map(attribute=0) | list -%}
    {%- if first and none not in first and not run_query(faults ~ ' where fault is null limit 1').rows -%}
        {%- set problem = 'No row of the input is valid. Fix: ' ~ resequencer._fixes_of_faults(rule)[first[0]] -%}
        {%- if stops -%}{%- do exceptions.raise_compiler_error(problem) -%}{%- endif -%}
        {%- do resequencer.warn_of_input(problem) -%}
    {%- endif -%}
    {%- do return(true) -%}
{%- endmacro %}

{% macro error_without_valid_rows(relation, rule) -%}
    {#- The same check within a query, for a CTE or for a view whose rows come later. It is SQL over judged_rows that is false or stops. -#}
    if(
        fault is not null and (select count(*) = 0 from ({{ resequencer._faults_of_rows(relation, rule) }} where fault is null limit 1)),
        raise_error('No row of the input is valid. Fix: ' || case fault
            {#- An apostrophe would need a backslash, which dbt-glue removes. #}
            {%- for fault, fix in resequencer._fixes_of_faults(rule).items() %}
            when '{{ fault }}' then concat_ws(char(39), {{ resequencer.text_literals(fix.split("'")) }})
            {%- endfor %}
        end),
        false
    )
{%- endmacro %}

{% macro _faults_of_rows(relation, rule) -%}
    select fault from ({{ resequencer.typed_rows(relation, dict(rule, clock='now()', tiebreak=[])) }})
{%- endmacro %}

{% macro _fixes_of_faults(rule) -%}
    {%- do return({
        'no_arrival_time': 'give a timestamp or ISO 8601 text in the argument arrived_at,'
            ~ ' such as timestamp_millis(' ~ rule.arrived_at ~ ').',
        'invalid_key': 'give whole numbers in the argument number, such as regexp_extract(' ~ rule.number ~ ", '[0-9]+$', 0)."
            ~ " If they do not begin at 1, also give the argument start.",
        'missing_key': 'give a column that is not null or empty in the argument number.',
        'missing_sequence_id': 'give columns that are not null or empty in the argument sequence.',
        'undecodable': 'give a boolean in the argument is_last, and a positive whole number in the argument total.',
    }) -%}
{%- endmacro %}
