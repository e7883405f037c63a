{#- When a model's post-hook compacts the model, and writes its summary again. -#}

{% macro upkeep_limits() -%}
    {#-
          runs          the number of runs between two compactions
          later_rows    a run reads this many of the model's rows as quickly as it reads a summary
          rows_per_run  a summary is written at most so often that each run pays for this many of its rows
          recent_rows   the summary keeps about this many of the newest rows, so that their copies need no older rows
    -#}
    {%- do return({'runs': 25, 'later_rows': 2000000, 'rows_per_run': 20000, 'recent_rows': 100000}) -%}
{%- endmacro %}

{% macro has_upkeep() -%}
    {%- do return(resequencer.is_building() and resequencer.is_incremental_delta_model() and not resequencer.is_partial_run()) -%}
{%- endmacro %}

{% macro size_of_model(table, run_column) -%}
    {#- The newest `run`, which is 0 at first, and the `table_rows`. Delta answers this from its statistics. -#}
    {%- set run, table_rows = run_query('select max(' ~ run_column ~ '), count(*) from ' ~ table).rows[0] -%}
    {%- do return({'run': (run or 0) | int, 'table_rows': table_rows | int}) -%}
{%- endmacro %}

{% macro upkeep_after_run(format, newest_run, run, model_rows) -%}
    {#-
        The upkeep of this model after `run`. `format` has the hashes `layout` and `contents` of the summary that it needs.
          summary         its valid_summary at `newest_run`, or none
          is_summary_due  whether writing the summary pays
          is_due          whether the summary or a compaction is due
    -#}
    {%- set is_allowed = resequencer.can_have_summary() -%}
    {%- set exists = is_allowed and resequencer.has_summary(this) -%}
    {%- set valid = resequencer.valid_summary(this, format.layout, newest_run) if exists and newest_run else none -%}
    {%- set summary = valid if valid and valid.contents == format.contents else none -%}
    {%- set is_summary_due = is_allowed and resequencer._is_summary_due(exists, summary, run, model_rows) -%}
    {%- do return({
        'summary': summary, 'is_summary_due': is_summary_due, 'is_due': is_summary_due or resequencer._is_compaction_due(run),
    }) -%}
{%- endmacro %}

{% macro run_upkeep(run_column, renew_summary) -%}
    {#-
        For a post-hook. It sends no query unless the plan has found upkeep due.
        `renew_summary` is a macro. It gets the size_of_model, and the model's mark from before that.
    -#}
    {%- set own = resequencer.own_run() -%}
    {%- if own.has_upkeep -%}
        {%- set mark = resequencer.newest_commits(this, 1)[0].mark -%}
        {%- set newest = resequencer.size_of_model(this, run_column) -%}
        {#- The run has written nothing, or another one has followed it. An empty rebuild still replaces the summary. -#}
        {%- if newest.run in [own.run, 0] -%}
            {%- do renew_summary(newest, mark) if resequencer.can_have_summary() -%}
            {%- do resequencer.compact_small_files(this) if newest.run > 1 -%}
        {%- endif -%}
    {%- endif -%}
    {%- do resequencer.pass_grants_to_summary() if resequencer.can_have_summary() else resequencer.drop_summary() -%}
{%- endmacro %}

{% macro _is_compaction_due(run) -%}
    {%- do return(run % resequencer.upkeep_limits().runs == 0) -%}
{%- endmacro %}

{% macro _is_summary_due(exists, summary, run, model_rows) -%}
    {#- A summary that does not count is always replaced. -#}
    {%- set limits = resequencer.upkeep_limits() -%}
    {%- if not summary -%}{%- do return(exists or model_rows >= limits.later_rows) -%}{%- endif -%}
    {%- do return(model_rows - summary.model_rows >= [limits.later_rows // 4, summary.row_count] | max
        or (resequencer._is_compaction_due(run) and summary.row_count <= (run - summary.run) * limits.rows_per_run)) -%}
{%- endmacro %}
