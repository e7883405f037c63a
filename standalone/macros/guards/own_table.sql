{% macro check_own_table() -%}
    {#- Stops a build that would begin without the rows that the model has stored. -#}
    {%- if not resequencer.is_building() or config.get('materialized') == 'ephemeral' -%}{%- do return(none) -%}{%- endif -%}
    {%- set is_listed = load_relation(this) is not none -%}
    {%- do resequencer._check_listing() if not is_listed -%}
    {%- do resequencer._check_failed_rebuild(is_listed) if load_relation(resequencer.copy_of_model(this)) -%}
    {%- do resequencer._check_new_version(is_listed) if model.get('version') and resequencer.is_incremental_model() -%}
{%- endmacro %}

{% macro _check_listing() -%}
    {#- dbt-spark takes a schema for empty if another job drops a table while dbt lists it. dbt would then replace the stored model. -#}
    {%- set own = [this.identifier | lower, resequencer.copy_of_model(this).identifier | lower] -%}
    {%- set query = 'show tables in ' ~ this.include(identifier=false).render() ~ ' like ' ~ resequencer.sql_text(own | join('|')) -%}
    {%- for row in run_query(query).rows if row[0] and row[1] | lower in own -%}
        {%- if not load_relation(this.incorporate(path={'identifier': row[1]})) -%}
            {%- do exceptions.raise_compiler_error(
                'The table ' ~ this.schema ~ '.' ~ row[1] ~ ' exists, but dbt has not found it and would replace the model.'
                ~ ' Another job may have dropped a table while dbt listed the schema. Fix: run dbt again.'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_failed_rebuild(is_listed) -%}
    {%- set copy = resequencer.copy_of_model(this) -%}
    {%- if not (is_listed and resequencer._has_rows(this)) and resequencer._has_rows(copy) -%}
        {%- set partitions = resequencer.list_argument('partition_by', config.get('partition_by')) | join(', ') -%}
        {%- do exceptions.raise_compiler_error(
            'A refresh of ' ~ model.name ~ ' has failed after dbt dropped or emptied it. Its rows are in ' ~ copy
            ~ '. Drop that table if you do not need them. Fix: put them back, and repeat the command: create or replace table ' ~ this
            ~ ' using ' ~ config.get('file_format', 'delta') ~ (' partitioned by (' ~ partitions ~ ')' if partitions else '')
            ~ ' as select * from ' ~ copy
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_new_version(is_listed) -%}
    {#- A model that gains a version gets another table. dbt may even replace the old one by a view of the latest version. -#}
    {%- set pointer = model.config.get('latest_version_pointer') or {} -%}
    {%- set is_enabled = invocation_args_dict.get('latest_version_pointer_enabled_by_default') if pointer.get('enabled') is none
        else pointer.enabled -%}
    {%- set has_pointer = is_enabled and model.version | string == model.latest_version | string -%}
    {%- set old = load_relation(this.incorporate(path={'identifier': (has_pointer and pointer.get('alias')) or model.name})) -%}
    {%- if not (old and old.is_table) or old.identifier | lower == this.identifier | lower -%}{%- do return(none) -%}{%- endif -%}

    {%- set is_orphan = not graph.nodes.values() | selectattr('relation_name', 'eq', old.render()) | list -%}
    {%- if (has_pointer or (is_orphan and not is_listed)) and resequencer.expired_rows_choice() != 'drop' -%}
        {%- do exceptions.raise_compiler_error(
            model.name ~ ' has a version, so ' ~ ('dbt would replace the table ' ~ old ~ ' by a view' if has_pointer
                else this ~ ' would begin without the rows of ' ~ old)
            ~ '. Fix: rename that table to the name of its version, as with: alter table ' ~ old ~ ' rename to ' ~ this
            ~ ". To accept the loss, add --vars '{resequencer__expired_rows: drop}'."
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _has_rows(table) -%}
    {%- do return(run_query('select 1 from ' ~ table ~ ' limit 1').rows | length > 0) -%}
{%- endmacro %}
