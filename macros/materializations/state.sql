{#-
    A Delta table that holds state. A run adds one numbered batch in one commit, if the model has called `plan_write`.
    The table is never dropped. A rebuild replaces it in one commit, and may read it. --empty only creates a missing
    table.
-#}
{% materialization resequencer_state, default -%}
    {%- set table, existing = this.incorporate(type='table'), load_relation(this) -%}
    {%- set write = planned_write() -%}
    {%- do check_deferred_inputs() if model.name in ['resequencer__ledger', 'resequencer__messagebox'] -%}
    {%- do tune_spark_for_steps() if model.extra_ctes else require_spark_conf() -%}
    {%- set leftovers = scratch_tables(this) if not is_empty_run() else {} -%}
    {%- do run_hooks(pre_hooks) if not is_empty_run() -%}

    {%- if existing is not none and (write is none or is_empty_run()) -%}
        {%- call noop_statement('main', 'UNCHANGED') -%}{{ sql }}{%- endcall -%}
    {%- else -%}
        {%- do get_assert_columns_equivalent(sql) if config.get('contract').enforced -%}
        {%- set query = store_steps(write.number if write else 0) -%}
        {%- if existing is none -%}
            {%- do _create_state(query, none if is_empty_run() else write) -%}
        {%- elif write.is_rebuild -%}
            {%- do _create_table('create or replace table', guarded_rows(query, write.number)) -%}
        {%- else -%}
            {%- do insert_batch(query, write) -%}
        {%- endif -%}
        {%- do drop_steps() -%}
    {%- endif -%}
    {%- if config.persist_column_docs() and (existing is none or not is_empty_run()) -%}
        {%- do store_column_comments(table, model) -%}
    {%- endif -%}

    {%- if not is_empty_run() -%}
        {%- do drop_outdated_scratch_tables(leftovers) -%}
        {%- do add_missing_properties(table, model) -%}
        {%- do apply_grants(table, config.get('grants'), should_revoke=existing is not none) -%}
        {%- do run_hooks(post_hooks) -%}
    {%- endif -%}
    {%- do store_owner(table, model, is_new=existing is none or (write and write.is_rebuild)) if existing is none or not is_empty_run() -%}

    {%- do _restore_session_after_state() -%}
    {%- do return({'relations': [table]}) -%}
{%- endmaterialization %}

{% macro _restore_session_after_state() -%}
    {%- do restore_spark_conf(inlining() | list) if model.extra_ctes -%}

    {#- Another model may be computing its steps in this session. -#}
    {%- if config.get('partition_by') and not run_cache().get('steps', {}).values() | list | select | list -%}
        {%- do restore_tuning() -%}
    {%- endif -%}

    {%- do tune_spark_for_lake() if model.name == 'resequencer__ledger' and builds_only_package() -%}
    {%- do release_spark_conf() -%}
{%- endmacro %}

{% macro insert_batch(query, write) -%}
    {#-
        Commits the rows of a query as the batch `write` (plan_write). The statement names the partitions that it
        replaces, so no session setting can make it replace others. Two runs that write the same number at once conflict
        on these partitions.
    -#}
    {%- set columns = [] -%}
    {%- for name in run_query('describe query select * from ' ~ this).columns[0].values() -%}
        {%- do columns.append(quoted_name(name)) -%}
    {%- endfor -%}

    {%- set is_new = batch_column() ~ ' = ' ~ write.number -%}
    {%- set rows -%}
        select {{ columns | join(', ') }} from ({{ query }}
        )
        {%- if not write.replaces %}
        -- An empty batch must not delete that of another run. These rows make the guard fail.
        union all
        select * from {{ this }} where {{ is_new }}
        {%- endif %}
    {%- endset -%}

    {%- call statement('main') -%}
        insert into {{ this }} replace where {{ [is_new, write.replaces] | select | join(' or ') }}
        {{ guarded_rows(rows, write.number) }}
    {%- endcall -%}
{%- endmacro %}

{% macro _create_state(query, write) -%}
    {#-
        Creates the table with its first batch. `create table` fails if another run was first, and also if a killed run
        has left files. Such files are replaced by an empty table. Files that omit columns need an empty table first,
        too.
    -#}
    {%- set is_unfinished = has_unfinished_folder(this) -%}
    {%- set starts_empty = write is none or is_unfinished or (has_session() and adapter.omits_columns()) -%}
    {%- set no_rows -%}
        select * from ({{ query }}
        ) limit 0
    {%- endset -%}

    {%- do _create_table(
        'create or replace table' if is_unfinished else 'create table /* unless another run has */',
        no_rows if starts_empty else query
    ) -%}
    {%- do _restore_table_of_other_run() if is_unfinished -%}
    {%- do insert_batch(query, write) if write and starts_empty -%}
{%- endmacro %}

{% macro _restore_table_of_other_run() -%}
    {#-
        The replaced files may be those of an active run, which has committed since they were checked. If so, this
        restores that run's table and stops.
    -#}
    {%- set history -%}
        describe history {{ this }} limit 1
    {%- endset -%}
    {%- set newest = run_query(history).rows[0] -%}

    {%- if newest and newest['version'] and 'REPLACE TABLE' in newest['operation'] -%}
        {%- set query -%}
            restore table {{ this }} to version as of {{ newest['version'] | int - 1 }}
        {%- endset -%}
        {%- do run_query(query) -%}
        {%- do exceptions.raise_compiler_error(
            'Another run has created ' ~ this ~ ' meanwhile. Nothing is lost: run again.'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _create_table(command, query) -%}
    {%- call statement('main') -%}
        {{ command }} {{ this }} {{ delta_table_clauses(model, replaced=load_relation(this)) }}
        as {{ query }}
    {%- endcall -%}
{%- endmacro %}
