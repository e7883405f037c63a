{% macro configure_store(store, key, more={}) -%}
    {#- Makes the model an incremental one that merges by `key`. `more` has other configs. dbt takes them only while it parses. -#}
    {%- if store is none -%}{%- do return(none) -%}{%- endif -%}
    {%- do resequencer.check_argument(store in ['delta', 'iceberg'], 'store', store, "'delta' or 'iceberg'") -%}
    {%- if resequencer.is_building() -%}
        {%- do resequencer._refuse_iceberg_on_databricks(store) -%}
        {%- do resequencer._prefer_own_statistics() -%}
    {%- endif -%}
    {%- if not resequencer.is_parsing_model() -%}{%- do return(none) -%}{%- endif -%}

    {#- The last call of config() wins, so this one leaves out the values that the model's own file sets. -#}
    {%- set written = resequencer.configs_in_model() -%}
    {%- for name, value in dict({
        'materialized': 'incremental', 'file_format': store, 'incremental_strategy': 'merge', 'unique_key': key,
        'on_schema_change': 'append_new_columns',
    }, **more).items() if name not in written -%}
        {%- do config({name: value}) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro statistics_config(store, columns, more_on_delta=[]) -%}
    {#-
        The config that gives these columns statistics. Table properties are given as `options`,
        because the config tblproperties would replace those of the user's project. dbt 2 refuses `options`, so it gets none.
    -#}
    {%- if not (resequencer.is_parsing_model() and dbt_version.startswith('1.') and resequencer.sets_layout()) -%}
        {%- do return({}) -%}
    {%- endif -%}
    {%- set options = {} -%}
    {%- if store == 'iceberg' -%}
        {#- Iceberg's statistics cost little, but cover only the first 100 columns. -#}
        {%- for name in columns -%}{%- do options.update({'write.metadata.metrics.column.' ~ name: 'full'}) -%}{%- endfor -%}
    {%- elif store == 'delta' -%}
        {#- Statistics for all columns would take a fifth of a large run. -#}
        {%- do options.update({'delta.dataSkippingStatsColumns': (columns + more_on_delta) | unique | join(',')}) -%}
    {%- endif -%}
    {%- do return({'options': options} if options else {}) -%}
{%- endmacro %}

{% macro configure_meta(meta) -%}
    {#-
        Adds entries to the model's meta, where state:modified compares them. If the model's file calls config(),
        dbt 1.12 compares only the text of that call. So these entries are added to what it has noted of that text.
    -#}
    {%- do config(meta=meta) -%}
    {%- if resequencer.configs_in_model() and dbt_version.startswith('1.') and config.context_config.add_unrendered_config_call -%}
        {%- do config.context_config.add_unrendered_config_call({'resequencer_meta': meta}) -%}
    {%- endif -%}
{%- endmacro %}

{% macro sets_layout() -%}
    {#- dbt-databricks has layouts that exclude ours, and the parse cannot see whether a YAML file sets one. See tables/layout.sql. -#}
    {%- do return(target.type != 'databricks') -%}
{%- endmacro %}

{% macro _prefer_own_statistics() -%}
    {#- Delta prefers `options` to tblproperties, which the parse cannot see. So the macro's options take the user's values now. -#}
    {%- set options, own = config.get('options'), resequencer.configured_statistics() -%}
    {%- if options and own and 'options' not in resequencer.configs_in_model() -%}
        {%- do options.pop('delta.dataSkippingStatsColumns', none) -%}
        {%- do options.update(own) -%}
    {%- endif -%}
{%- endmacro %}

{% macro configured_statistics() -%}
    {%- set found = {} -%}
    {%- for name, value in (config.get('tblproperties') or {}).items() if (name | lower).startswith('delta.dataskipping') -%}
        {%- do found.update({name: value}) -%}
    {%- endfor -%}
    {%- do return(found) -%}
{%- endmacro %}

{% macro _refuse_iceberg_on_databricks(store) -%}
    {%- if store == 'iceberg' and target.type == 'databricks' -%}
        {%- do exceptions.raise_compiler_error(
            "store='iceberg' does not work with dbt-databricks, which merges only into Delta tables. Fix: give store='delta'."
            ~ " For readers of Iceberg, also write {{ config(table_format='iceberg') }}."
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro is_parsing_model() -%}
    {%- do return(not execute and model.resource_type == 'model') -%}
{%- endmacro %}
