{% macro check_purge(table) -%}
    {#- It stops unless the table allows purge_deleted_rows, and changes nothing. A catalog may refuse a vacuum or a procedure. -#}
    {%- set format = resequencer.format_of_table(table) -%}
    {%- set kinds = run_query('describe table extended ' ~ table).rows | selectattr(0, 'eq', 'Type') | map(attribute=1) | list -%}
    {%- if format not in ['delta', 'iceberg'] or kinds | select('in', ['STREAMING_TABLE', 'MATERIALIZED_VIEW']) | list -%}
        {%- do exceptions.raise_compiler_error(
            table ~ ' is no plain Delta or Iceberg table, so its files cannot be removed. Nothing is erased.'
            ~ ' Fix: name the table behind a view, or rewrite the files yourself.'
        ) -%}
    {%- endif -%}
    {%- for name, value in resequencer.properties_of_table(table).items()
        if (name ~ '=' ~ value) | lower in ['delta.appendonly=true', 'gc.enabled=false'] -%}
        {%- do exceptions.raise_compiler_error(
            table ~ ' has the property ' ~ name ~ ' = ' ~ value ~ ', which keeps its files. Nothing is erased. Fix: change it.'
        ) -%}
    {%- endfor -%}
    {%- do resequencer._vacuum(table ~ ' dry run') if format == 'delta' else resequencer._call_iceberg('ancestors_of', table) -%}
{%- endmacro %}

{% macro purge_deleted_rows(table) -%}
    {#- A delete may only mark its rows. This rewrites those files, and removes the files of all earlier versions. -#}
    {%- do (resequencer._purge_delta if resequencer.format_of_table(table) == 'delta' else resequencer._purge_iceberg)(table) -%}
{%- endmacro %}

{% macro versions_kept_by_purge(table) -%}
    {#- SQL for each tag and each other branch of an Iceberg table. -#}
    {%- set versions = [] -%}
    {%- if resequencer.format_of_table(table) == 'iceberg' -%}
        {%- for row in run_query('select name from ' ~ table ~ ".refs where name <> 'main' order by name").rows -%}
            {%- do versions.append(table ~ ' version as of ' ~ resequencer.sql_text(row[0])) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- do return(versions) -%}
{%- endmacro %}

{% macro _purge_delta(table) -%}
    {#-
        Delta refuses `vacuum lite` once it has shortened its log. A full vacuum also deletes the uncommitted files of other jobs.
        Those that began before the change of the retention fail at their commit. Those that begin later must keep their files,
        so the retention is a pause and not 0. The dry run is that pause.
        A second property notes the user's retention, so that a repeated command restores it after an interruption.
    -#}
    {%- set retention, note = 'delta.deletedFileRetentionDuration', 'resequencer.retentionBeforeErase' -%}
    {%- set properties = resequencer.properties_of_table(table) -%}
    {%- set before = properties.get(note) or properties.get(retention) or 'default' -%}
    {%- set alter = 'alter table ' ~ table -%}

    {%- do run_query('reorg table ' ~ table ~ ' apply (purge)') -%}
    {%- set began = modules.datetime.datetime.now(modules.pytz.utc) -%}
    {%- do resequencer._vacuum(table ~ ' dry run') -%}
    {%- set pause_ms = ((modules.datetime.datetime.now(modules.pytz.utc) - began).total_seconds() * 1000) | int -%}

    {%- do run_query(alter ~ " set tblproperties ({} = 'interval {} milliseconds', {} = {})".format(
        retention, pause_ms, note, resequencer.sql_text(before)
    )) -%}
    {%- do resequencer._vacuum(table) -%}
    {%- do run_query(alter ~ ' set tblproperties (' ~ retention ~ ' = ' ~ resequencer.sql_text(before) ~ ')') if before != 'default' -%}
    {%- do run_query(alter ~ ' unset tblproperties (' ~ note ~ (', ' ~ retention if before == 'default' else '') ~ ')') -%}
{%- endmacro %}

{% macro _vacuum(arguments) -%}
    {#- By default, Spark lists the files in 10,000 tasks, which takes minutes on a small cluster. A SQL warehouse has no such setting. -#}
    {%- set setting = 'set spark.sql.sources.parallelPartitionDiscovery.parallelism' -%}
    {%- set tasks = 0 if resequencer.is_on_databricks() else run_query(setting).rows[0][1] | int -%}
    {%- do run_query(setting ~ ' = 32') if tasks > 32 -%}
    {%- do run_query('vacuum ' ~ arguments) -%}
    {%- do run_query(setting ~ ' = ' ~ tasks) if tasks > 32 -%}
{%- endmacro %}

{% macro _purge_iceberg(table) -%}
    {%- do resequencer._call_iceberg('rewrite_data_files', table, "options => map('delete-file-threshold', '1')") -%}
    {%- do resequencer._call_iceberg('expire_snapshots', table, "older_than => timestamp '9999-01-01 00:00:00', retain_last => 1") -%}
{%- endmacro %}

{% macro _call_iceberg(procedure, table, arguments=none) -%}
    {%- set parts = modules.re.findall('`[^`]+`|[^.]+', table) -%}
    {%- set catalog = parts[0] if parts | length > 2 else run_query('select current_catalog()').rows[0][0] -%}
    {%- set named = ['table => ' ~ resequencer.sql_text(table), arguments] | select | join(', ') -%}
    {%- do run_query('call ' ~ catalog ~ '.system.' ~ procedure ~ '(' ~ named ~ ')') -%}
{%- endmacro %}
