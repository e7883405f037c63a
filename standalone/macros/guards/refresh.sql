{#-
    A full refresh replaces a model's table, and so does another materialization. Its input may have lost rows since they were stored.
    The variable resequencer__expired_rows says what becomes of those: `drop`, or `keep` where a model can judge them again.
-#}

{% macro expired_rows_choice() -%}
    {%- set choice = var('resequencer__expired_rows', none) -%}
    {%- if choice not in [none, 'drop', 'keep'] -%}
        {%- do exceptions.raise_compiler_error(
            'The variable resequencer__expired_rows is ' ~ choice | pprint ~ ', but it must be drop or keep.'
        ) -%}
    {%- endif -%}
    {%- do return(choice) -%}
{%- endmacro %}

{% macro types_of_replaced_table() -%}
    {#- The columns of the table that this run replaces. It is empty if there is none, or if the user has accepted the loss. -#}
    {%- set is_replacing = resequencer.is_building() and config.get('materialized') != 'ephemeral' and not is_incremental() -%}
    {%- set replaced = is_replacing and resequencer.expired_rows_choice() != 'drop' and load_relation(this) -%}
    {%- do return(resequencer.types_of_columns(this) if replaced and replaced.is_table else {}) -%}
{%- endmacro %}

{% macro table_to_compare(can_ask) -%}
    {#- The table of stored rows for the `count_query` of check_refresh. -#}
    {%- do return(resequencer.replaced_rows() if resequencer._needs_guard(can_ask) else this) -%}
{%- endmacro %}

{% macro _needs_guard(can_ask) -%}
    {#- dbt always drops an Iceberg table first, so a stop within the query would leave only the copy. -#}
    {%- do return((not can_ask or resequencer.has_pre_hook()) and not resequencer.is_partial_run()
        and resequencer.is_incremental_delta_model() and load_relation(this).is_delta) -%}
{%- endmacro %}

{% macro check_refresh(count_query, can_ask, can_keep=false, takes_guard=true) -%}
    {#-
        Stops the replacement of a table if the input lacks stored rows. `count_query` gives their number, and `can_ask` says whether
        it can run on its own. If only the model's query can make the check, this returns the guard for union_with_guard.
    -#}
    {%- set loses = 'Rebuilding ' ~ model.name ~ ' would lose stored rows' -%}
    {%- set drop = " To accept the loss, add --vars '{resequencer__expired_rows: drop}'." -%}
    {%- set keep = " To judge the stored rows again, together with the input, add --vars '{resequencer__expired_rows: keep}'."
        if can_keep else '' -%}
    {%- set ways = ' Fix: ' ~ ('run it without --full-refresh' if resequencer.is_incremental_model() else 'keep the model incremental')
        ~ ', or restore the input.' ~ keep ~ drop -%}

    {%- if resequencer.is_partial_run() -%}
        {%- set count, error = 'select count(*) from ' ~ this, loses ~ ', because --empty or --sample hides the input. It has ' -%}
        {%- set ways = ' Fix: leave out that flag, or --full-refresh.' ~ drop -%}
    {%- elif takes_guard and resequencer._needs_guard(can_ask) -%}
        {%- set guard -%}
            select 1
            from ({{ count_query }}) as lacking (row_count)
            where if(row_count > 0, raise_error(
                {{ resequencer.sql_text(loses ~ ', because its input lacks ') }} || row_count
                || {{ resequencer.sql_text(' of them.' ~ ways) }}
            ), false)
        {%- endset -%}
        {%- do return(guard) -%}
    {%- elif can_ask and not (takes_guard and resequencer.has_pre_hook()) -%}
        {%- set count, error = count_query, loses ~ ', because its input lacks ' -%}
    {%- else -%}
        {%- set count = 'select count(*) from ' ~ this -%}
        {%- set error = loses ~ ' if its input lacks any, and no query can check a CTE or the rows of a pre-hook first. It has ' -%}
        {%- set ways = ' Fix: give a table or a view as the input, and no pre-hook.' ~ keep ~ drop -%}
    {%- endif -%}
    {%- for found in run_query(count).rows[0] if found -%}
        {%- do exceptions.raise_compiler_error(error ~ '{:,} of them.'.format(found | int) ~ ways) -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro union_with_guard(rows, guard) -%}
    {#- Continues `select * from rows` as a query's last select. Spark would drop the guard below a filter. -#}
    union all
    -- This part gives no row. It stops a full refresh that would lose rows, also if the input is empty.
    select no_rows.* from (select * from {{ rows }} where false) as no_rows right join ({{ guard }}) on true
{%- endmacro %}
