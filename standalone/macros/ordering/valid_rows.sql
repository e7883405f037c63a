{% macro check_valid_rows(relation, rule, stops=false) -%}
    {#- Warns if the input has rows and none is valid. A result that would not show the failures `stops` instead. -#}
    {%- if not resequencer.can_check_input(relation, rule.sequence + [rule.number, rule.arrived_at, rule.is_last, rule.total]) -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set faults = 'select fault from (' ~ resequencer.typed_rows(relation, dict(rule, clock='now()', tiebreak=[])) ~ ')' -%}
    {%- set first = run_query(faults ~ ' limit 20').rows | map(attribute=0) | list -%}
    {%- if not first or none in first or run_query(faults ~ ' where fault is null limit 1').rows -%}{%- do return(none) -%}{%- endif -%}

    {%- set problem = 'No row of the input is valid. Fix: ' ~ {
        'no_arrival_time': 'give a timestamp or ISO 8601 text in the argument arrived_at, such as timestamp_millis(' ~ rule.arrived_at ~ ').',
        'invalid_key': 'give whole numbers in the argument number, such as regexp_extract(' ~ rule.number ~ ", '[0-9]+$', 0).",
        'missing_key': 'give a column that is not null or empty in the argument number.',
        'missing_sequence_id': 'give columns that are not null or empty in the argument sequence.',
        'undecodable': 'give a boolean in the argument is_last, and a positive whole number in the argument total.',
    }[first[0]] -%}
    {%- if stops -%}{%- do exceptions.raise_compiler_error(problem) -%}{%- endif -%}
    {%- do resequencer.warn_of_input(problem) -%}
{%- endmacro %}
