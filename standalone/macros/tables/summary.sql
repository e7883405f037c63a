{#-
    A summary is a second Delta table beside an incremental model. It describes the model's rows up to one run.
    It is only a cache. It counts only while the model's log shows nothing but later runs, and commits that change no row.
    One commit replaces the summary, and stores these numbers with it:
      run            the newest run that it describes
      version, time  the model's mark (history.sql) before the summary has read it
      layout         a hash of all that each reader relies on, such as the model's columns
      contents       a hash of all else that the summary's rows depend on
      model_rows     the number of the model's rows
-#}

{% macro summary_table(model_table) -%}
    {%- do return(modules.re.sub('^(.*?)(`?)$', '\\1' ~ resequencer._summary_suffix() ~ '\\2', model_table | string | trim)) -%}
{%- endmacro %}

{% macro has_summary(model_table) -%}
    {#- dbt's list of tables lacks one that a hook has created. -#}
    {%- set parts = resequencer._parts_of_summary_name(model_table) -%}
    {%- if not parts -%}{%- do return(false) -%}{%- endif -%}
    {%- set query = 'show tables in ' ~ parts[:-1] | join('.') ~ ' like ' ~ resequencer.sql_text(parts[-1] | trim('`')) -%}
    {%- do return(run_query(query).rows | selectattr(0) | list | length > 0) -%}
{%- endmacro %}

{% macro valid_summary(model_table, layout, newest_run) -%}
    {#-
        The stored numbers of an existing summary, or none if it does not count.
        It adds `row_count`, and `rows`, which is SQL for the version of the summary that was checked.
        That is its newest version, because Delta refuses to read an earlier one after a week.
    -#}
    {%- set table, keys = resequencer.summary_table(model_table), resequencer._summary_keys() -%}
    {%- if resequencer.format_of_table(model_table) != 'delta' -%}{%- do return(none) -%}{%- endif -%}
    {%- set own_commits = resequencer.newest_commits(table, 10) -%}
    {%- set written = (own_commits | selectattr('effect') | list or [{'details': ''}])[0] -%}
    {%- set numbers = modules.re.findall('resequencer[.]summary\\W+([0-9 ]+)', written.details) | join | trim -%}
    {%- set summary = dict(zip(keys, numbers.split() | map('int'))) -%}
    {%- if summary | length < keys | length or not written.operation.endswith('AS SELECT') -%}{%- do return(none) -%}{%- endif -%}
    {%- if summary.layout != layout or summary.run > newest_run -%}{%- do return(none) -%}{%- endif -%}

    {#- Each run is one merge or one append. Such a commit by hand would be one too many. -#}
    {%- set later_runs = newest_run - summary.run -%}
    {%- set commits = resequencer.commits_since(model_table, [summary.version, summary.time], later_runs + 2).commits -%}
    {%- if commits is none or commits | length != later_runs -%}{%- do return(none) -%}{%- endif -%}
    {%- for commit in commits if commit.operation != 'MERGE' and commit.effect != 'append' -%}{%- do return(none) -%}{%- endfor -%}
    {%- do return(dict(
        summary, rows=table ~ ' version as of ' ~ own_commits[0].mark[0],
        row_count=resequencer.metric_of_commit(written.details, 'numOutputRows') or 0
    )) -%}
{%- endmacro %}

{% macro replace_summary(query, format, newest, mark) -%}
    {#- For a post-hook. `newest` is the size_of_model, and `mark` is the model's newest commit from before that. -#}
    {%- set table, folder = resequencer.summary_table(this), config.get('location_root') -%}
    {#-
        The table is created empty, because the files of a killed first write would block its folder.
        It names no columns, because the folder of a dropped table may still have a summary.
    -#}
    {%- set location = ' location ' ~ resequencer.sql_text(folder ~ '/' ~ table.replace('`', '')) if folder else '' -%}
    {%- do run_query('create table ' ~ table ~ ' using delta' ~ location) if not resequencer.has_summary(this) -%}
    {%- set statement -%}
        create or replace table {{ table }} using delta
        tblproperties (
            'resequencer.summary' = '{{ ([newest.run] + mark + [format.layout, format.contents, newest.table_rows]) | join(' ') }}',
            'delta.dataSkippingNumIndexedCols' = '0'
        )
        as {{ query }}
    {%- endset -%}
    {%- do run_query(statement) -%}
{%- endmacro %}

{% macro pass_grants_to_summary() -%}
    {%- if config.get('grants') and resequencer.has_summary(this) -%}
        {%- set summary = this.incorporate(path={'identifier': this.identifier ~ resequencer._summary_suffix()}, type='table') -%}
        {%- do apply_grants(summary, config.get('grants'), should_revoke=true) -%}
    {%- endif -%}
{%- endmacro %}

{% macro empty_summary(model_table) -%}
    {#- A summary has the values of sequences and ids. This removes them from its files. -#}
    {%- do run_query('delete from ' ~ resequencer.summary_table(model_table)) -%}
    {%- do resequencer.purge_deleted_rows(resequencer.summary_table(model_table)) -%}
{%- endmacro %}

{% macro drop_summary() -%}
    {%- if resequencer.has_summary(this) -%}
        {%- do resequencer.empty_summary(this) -%}
        {%- do run_query('drop table ' ~ resequencer.summary_table(this)) -%}
    {%- endif -%}
{%- endmacro %}

{% macro can_have_summary() -%}
    {#- Databricks' row filters and column masks would not apply to a summary. -#}
    {%- set has_masks = 'column_mask' in model.columns | string or config.get('row_filter') -%}
    {%- do return(resequencer._parts_of_summary_name(this) and not has_masks) -%}
{%- endmacro %}

{% macro _parts_of_summary_name(model_table) -%}
    {#- It is none for a path, and for a name that `show tables` would take for a pattern. -#}
    {%- set parts = modules.re.findall('`[^`]+`|[^.]+', resequencer.summary_table(model_table)) -%}
    {%- do return(parts if parts | length > 1 and modules.re.fullmatch('`?[\\w-]+`?', parts[-1]) else none) -%}
{%- endmacro %}

{% macro _summary_keys() -%}
    {%- do return(['run', 'version', 'time', 'layout', 'contents', 'model_rows']) -%}
{%- endmacro %}

{% macro _summary_suffix() -%}
    {%- do return('__resequencer_summary') -%}
{%- endmacro %}
