{% macro ledger_relation(for_rebuild=false) -%}
    {#-
        The ledger as it stands, for steps that come before it and so may not ref() it; no rows where there is none yet. A rebuild
        takes up nothing of it, which may be of another version, but its batches (`for_rebuild`). By dbt's graph, so that an alias
        or another schema is respected.
    -#}
    {%- set ledger = model_relation('resequencer__ledger') if for_rebuild or not flags.FULL_REFRESH else none -%}
    {#- Only a run adds the column. dbt show must work before that run. -#}
    {%- if ledger is not none and flags.WHICH in ['show', 'compile'] and passthrough_columns() and not has_passthrough_column(ledger) -%}
        {%- do return('(select *, cast(null as map<string,string>) as passthrough from ' ~ ledger ~ ')') -%}
    {%- endif -%}
    {%- do return(ledger if ledger is not none else '(select ' ~ ledger_row({}) ~ ' where false) as ledger') -%}
{%- endmacro %}
