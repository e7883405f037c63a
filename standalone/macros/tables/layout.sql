{#- The properties that a stored Delta table needs before a run merges into it. -#}

{% macro prepare_databricks_table(types) -%}
    {#- On dbt-databricks, the user chooses the table's layout. `types` has its stored columns, and is empty in a first build. -#}
    {%- if resequencer.sets_layout() or not resequencer._writes_delta_table() -%}{%- do return(none) -%}{%- endif -%}
    {%- set properties = resequencer.properties_of_table(this) if types else {} -%}
    {%- do resequencer._end_row_level_concurrency(properties, exists=types | length > 0) -%}

    {#- Delta keeps statistics for the first 32 columns and fields, and the macro's columns come last. -#}
    {%- set is_wide = types | length + (types.values() | join).count(':') > 32 -%}
    {%- if is_wide and not resequencer.configured_statistics() and 'delta.dataskipping' not in properties | join | lower -%}
        {%- do resequencer._set_property('delta.dataSkippingNumIndexedCols', -1) -%}
        {%- do run_query('analyze table ' ~ this ~ ' compute delta statistics') -%}
    {%- endif -%}
{%- endmacro %}

{% macro _end_row_level_concurrency(properties, exists) -%}
    {#- With deletion vectors and without partitions, Databricks lets two merges commit if they change different rows. -#}
    {%- set name = 'delta.enableDeletionVectors' -%}
    {%- set is_wanted = (config.get('tblproperties') or {}).get(name) | lower == 'true' -%}
    {%- if not (is_wanted or properties.get(name) | lower == 'true') -%}{%- do return(none) -%}{%- endif -%}
    {%- set partitions = run_query('describe detail ' ~ this).rows[0]['partitionColumns'] if exists else config.get('partition_by') -%}
    {%- if modules.re.search('\\w', partitions | string if partitions else '') -%}{%- do return(none) -%}{%- endif -%}

    {%- if is_wanted -%}
        {%- do exceptions.raise_compiler_error(
            model.name ~ ' has deletion vectors and no partitions, so two concurrent runs could both commit.'
            ~ " Fix: write {{ config(tblproperties={'" ~ name ~ "': 'false'}) }} in the model, beside its other properties."
        ) -%}
    {%- endif -%}
    {%- do resequencer._set_property(name, 'false') -%}
{%- endmacro %}

{% macro allow_new_columns(input_types, stored_types) -%}
    {#- Delta adds a timestamp_ntz column only to a table with that feature. -#}
    {%- set is_first = 'timestamp_ntz' in input_types.values() | join(' ') and 'timestamp_ntz' not in stored_types.values() | join(' ') -%}
    {%- set appends = config.get('on_schema_change') in ['append_new_columns', 'sync_all_columns'] -%}
    {%- if is_first and appends and resequencer._writes_delta_table() -%}
        {%- do resequencer._set_property('delta.feature.timestampNtz', 'supported') -%}
    {%- endif -%}
{%- endmacro %}

{% macro _writes_delta_table() -%}
    {%- do return(resequencer.is_building() and resequencer.is_incremental_delta_model() and not resequencer.is_partial_run()) -%}
{%- endmacro %}

{% macro _set_property(name, value) -%}
    {%- do run_query("alter table {} set tblproperties ('{}' = '{}')".format(this, name, value)) -%}
{%- endmacro %}
