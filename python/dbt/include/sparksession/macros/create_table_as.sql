{#-
  The statement that creates a table: dbt-spark's for a SQL model, Python code for a Python model.

  dbt-spark's own code for Python models writes with `saveAsTable` and so forgets partition_by, buckets,
  location, table properties and comment. Here the rows a model returns become a temporary view, and
  dbt-spark's SQL writes them: every setting means what it means for a SQL model.
-#}
{%- macro sparksession__create_table_as(temporary, relation, compiled_code, language='sql') -%}
  {%- if language != 'python' -%}
    {%- set creation = spark__create_table_as(temporary, relation, compiled_code, language) -%}
    {%- if temporary or config.get('materialized') != 'incremental' or load_relation(relation) is not none -%}
      {{ return(creation) }}
    {%- endif -%}
    {#- If two first runs overlap, the second would silently replace the first one's rows (_create_first in connections.py). -#}
    {{ return(creation.replace('create or replace table', 'create table /* unless another run has */', 1)) }}
  {%- endif -%}

  {#- Temporary views belong to the session, which all models share. -#}
  {%- set view = 'dbt_python_model_' ~ local_md5(relation ~ invocation_id) -%}
  {%- set query = 'select * from ' ~ view -%}
  {%- if temporary -%}
    {#- A table, not a view: the model runs once, however often the statement reads it. A run that was
        killed may have left one behind. -#}
    {%- set statements = [
      'drop table if exists ' ~ relation,
      'create table ' ~ relation ~ file_format_clause() ~ ' as ' ~ query,
    ] -%}
  {%- else -%}
    {%- set statements = [spark__create_table_as(false, relation, query)] -%}
  {%- endif -%}

{{ compiled_code }}

# Added by dbt: runs the model and writes what it returns.
from dbt.adapters.sparksession.materialization import write_table

write_table(
    spark,
    model(dbtObj(spark.table), spark),
    view={{ tojson(view) }},
    {#- JSON inside a string: Python would misread JSON's escapes for characters outside the Basic Multilingual Plane. #}
    statements={{ tojson(tojson(statements)) }},
)
{%- endmacro -%}
