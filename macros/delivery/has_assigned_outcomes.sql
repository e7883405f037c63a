{% macro has_assigned_outcomes() -%}
    {#- Whether this run rebuilds a ledger whose outcomes it can read. A rebuild also replaces ledgers with other columns. -#}
    {%- if not execute or model.resource_type == 'unit_test' or not current_batch().is_rebuild -%}{%- do return(false) -%}{%- endif -%}
    {%- set columns = run_query('describe query select * from ' ~ ledger_relation(for_rebuild=true)).rows -%}
    {%- set types = columns | selectattr(0, 'eq', 'attempt') | map(attribute=1) | list -%}
    {%- do return(types == [row_type('attempt') | replace(' ', '') | replace('`', '')]) -%}
{%- endmacro %}
