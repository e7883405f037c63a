{#-
    An adapter may drop or empty a table before the query of its full refresh reads it. So that query reads a copy.
    The copy outlives a failed refresh, and check_own_table then names it.
-#}

{% macro copy_of_model(relation) -%}
    {%- do return(relation.incorporate(path={'identifier': relation.identifier ~ '__resequencer_copy'})) -%}
{%- endmacro %}

{% macro is_replaced_in_one_commit() -%}
    {%- do return(target.type in ['spark', 'sparksession']
        and resequencer.is_incremental_delta_model() and load_relation(this).is_delta) -%}
{%- endmacro %}

{% macro replaced_rows() -%}
    {#- A table with the model's stored rows that the query of its full refresh can read. -#}
    {%- if resequencer.is_replaced_in_one_commit() -%}{%- do return(this) -%}{%- endif -%}
    {%- set copy = resequencer.copy_of_model(this) -%}
    {%- set format = 'iceberg' if config.get('file_format') == 'iceberg'
        else "delta tblproperties ('delta.columnMapping.mode' = 'name')" -%}
    {%- do resequencer._drop_table(copy) -%}
    {%- do run_query('create table ' ~ copy ~ ' using ' ~ format ~ ' as select * from ' ~ this) -%}
    {%- do return(copy) -%}
{%- endmacro %}

{% macro drop_copy_of_model() -%}
    {#- A post-hook. It gives no SQL. Only the refresh itself drops the copy, because another run could come in between. -#}
    {%- if resequencer.is_building() and resequencer.copy_of_model(this) | string in (model.get('compiled_code') or '') -%}
        {%- do resequencer._drop_table(resequencer.copy_of_model(this)) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _drop_table(table) -%}
    {%- do run_query('drop table if exists ' ~ table ~ (' purge' if config.get('file_format') == 'iceberg' else '')) -%}
{%- endmacro %}
