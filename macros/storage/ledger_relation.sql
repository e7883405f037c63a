{% macro ledger_relation(for_rebuild=false) -%}
    {#-
        The existing ledger, for steps that come before it and cannot ref() it. It has no rows before the first run. A rebuild reads only
        batches and outcomes (`for_rebuild`). The name comes from dbt's graph, so an alias or a custom schema works.
    -#}
    {%- set ledger = model_relation('resequencer__ledger') if for_rebuild or not flags.FULL_REFRESH else none -%}
    {%- do return(ledger if ledger is not none else '(select ' ~ ledger_row({}) ~ ' where false) as ledger') -%}
{%- endmacro %}
