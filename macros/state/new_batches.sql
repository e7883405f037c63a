{% macro new_batches(relation) -%}
    {#-
        A condition on batch_id for the outlet rows that an incremental model has not read yet. Other projects call it, so it calls macros
        by their full names.
    -#}
    {%- if not execute or not is_incremental() or resequencer.is_empty_run() -%}
        {%- do return('true') -%}
    {%- endif -%}
    {%- set newest = run_query('select cast(max(batch_id) as string) from ' ~ this).rows[0][0] -%}
    {%- if newest is none -%}
        {%- do return('true') -%}
    {%- endif -%}
    {#-
        A rebuild (--full-refresh) gives every message a newer batch, so the read ones cannot be told apart. No rebuild is possible once
        resequencer__retain has removed batches. A ledger that was dropped counts from 1 again.
    -#}
    {%- set ledger = resequencer.readable_relation('resequencer__ledger') -%}
    {%- set is_read = 'select 1 from ' ~ relation ~ ' where batch_id <= ' ~ newest ~ ' limit 1' -%}
    {%- set has_forgotten = 'select 1 from ' ~ ledger ~ " where disposition = 'batch' having min(batch.number) > 1" -%}
    {%- set begins_again = 'select 1 from ' ~ ledger ~ " where disposition = 'current' having max(batch.number) < " ~ newest -%}
    {%- if run_query(begins_again).rows or (not run_query(is_read).rows and not run_query(has_forgotten).rows) -%}
        {%- do exceptions.raise_compiler_error(
            relation.identifier ~ ' was rebuilt after ' ~ this.identifier ~ ' last read it. Fix: rebuild '
            ~ this.identifier ~ ' with --full-refresh too. That loses any history that the ledger no longer has.'
            ~ ' If ' ~ this.identifier ~ ' is a clone, clone the ledger too: dbt clone --full-refresh --select config.materialized:resequencer_state.'
        ) -%}
    {%- endif -%}
    {%- do return('batch_id > ' ~ newest) -%}
{%- endmacro %}
