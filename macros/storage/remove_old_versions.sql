{% macro remove_old_versions(relation) -%}
    {#-
        Deletes the files that only old table versions have. VACUUM also deletes files that another writer has not committed yet, so files
        are kept for at least an hour, whatever resequencer__keep_versions was when the table was created. The table's property is raised
        for that, because Delta ignores `retain 1 hours`.
    -#}
    {%- set kept = modules.re.fullmatch(
        'interval ([0-9]+) seconds', table_properties(relation).get('delta.deletedFileRetentionDuration', '')
    ) -%}
    {%- if kept and kept.group(1) | int < 3600 -%}
        {%- do run_query(
            'alter table ' ~ relation ~ " set tblproperties ('delta.deletedFileRetentionDuration' = 'interval 3600 seconds')"
        ) -%}
    {%- endif -%}
    {#-
        Delta lists the folder in 10,000 tasks by default. On S3 it leaves VACUUM out of the history by default, and tidy_leases reads
        that.
    -#}
    {%- set changed = {
        'spark.sql.sources.parallelPartitionDiscovery.parallelism': '8', 'spark.databricks.delta.vacuum.logging.enabled': 'true'
    } -%}
    {%- for name, value in changed.items() -%}{%- do set_for_now(name, value) -%}{%- endfor -%}
    {%- do run_query('vacuum ' ~ relation) -%}
    {%- for name in changed -%}{%- do put_back(name) -%}{%- endfor -%}
{%- endmacro %}
