{% macro clean_up_ledger(batch) -%}
    {#-
        Cleans up after the commit of every resequencer__tidy_every-th batch. Drops the carried rows of older batches and rows older than
        resequencer__retain, merges small files, and removes the files of old table versions. Readers notice only the retention. After a
        crash, the next clean-up does the rest.
    -#}
    {%- if execute -%}
        {%- set number = batch.previous if batch.is_idle else batch.number -%}
        {%- set after = _merge_start(this, number, 'batch_group', "disposition = 'batch'") -%}
        {%- if after is not none -%}
            {%- do run_query(
                'delete from ' ~ this ~ ' where disposition in ' ~ sql_texts(ledger_dispositions().carried) ~ ' and batch_group < ' ~ number
            ) -%}
            {%- do delete_expired_batches(this) -%}
            {%- do _merge_partitions(this, after, number, 'batch_group', ledger_dispositions().kept, 'disposition') -%}
            {%- do _vacuum_table(this) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro clean_up_arrivals(number) -%}
    {#- After every resequencer__tidy_every-th ingest, merges small files and removes the files of old table versions. -#}
    {%- if execute -%}
        {%- set after = _merge_start(this, number, 'ingest_batch', "kind = 'file'") -%}
        {%- if after is not none -%}
            {%- do _merge_partitions(this, after, number, 'ingest_batch', ['file', 'record', 'unreadable'], 'kind') -%}
            {%- do _vacuum_table(this) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro clean_up_inputs() -%}
    {#- After every resequencer__tidy_every-th ingest, merges small files and removes the files of old table versions. -#}
    {%- if execute -%}
        {%- set number = max_partition_value(this, 'ingest_batch') -%}
        {%- set after = _merge_start(this, number, 'ingest_batch', 'true') -%}
        {%- if after is not none -%}
            {%- do _merge_partitions(this, after, number, 'ingest_batch', ['file', 'delivery', 'action', 'unreadable'], 'kind') -%}
            {%- do _vacuum_table(this) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro clean_up_messagebox() -%}
    {#-
        Cleans up after every resequencer__tidy_every-th MessageBox batch, once its run is complete. Drops the open rows of older batches,
        which the newest has copied, merges small files, and removes the files of old table versions. Readers see no change.
    -#}
    {%- set newest = newest_messagebox_batch() if execute else none -%}
    {%- if newest is not none and newest.is_whole -%}
        {%- set number = newest.number -%}
        {%- set after = _merge_start(this, number, 'batch_group', "disposition = 'batch'") -%}
        {%- if after is not none -%}
            {%- do run_query(
                'delete from ' ~ this ~ " where disposition in ('open', 'instance', 'failure', 'after_clock', 'input') and batch_group < "
                ~ number
            ) -%}
            {%- do _merge_partitions(
                this, after, number, 'batch_group', ['reference', 'change', 'unroutable', 'status', 'applied', 'rejected', 'batch'],
                'disposition'
            ) -%}
            {%- do _vacuum_table(this) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro clean_up_resend_requests() -%}
    {#-
        Cleans up after every resequencer__tidy_every-th run of the requests. Drops requests that were settled longer than
        resequencer__retain ago, merges the others, and removes the files of old table versions.
    -#}
    {%- set checked = settings() -%}
    {%- if execute and checked.resend is not none -%}
        {%- set last = run_query(
            'select cast(max(run_number) as string), cast(max(settled_us) as string) from ' ~ this
            ~ " where disposition = 'open' and request_id is null"
        ).rows[0] -%}
        {%- set number = last[0] | int -%}
        {%- if number % checked.tidy_every == 0 -%}
            {%- if checked.retain_us is not none -%}
                {%- set old = run_query(
                    'select cast(max(run_group) as string) from (select run_group, max(settled_us) as last_us from ' ~ this
                    ~ " where disposition = 'settled' group by run_group) where last_us < " ~ (last[1] | int - checked.retain_us)
                ).rows[0][0] -%}
                {%- if old is not none -%}
                    {%- do run_query('delete from ' ~ this ~ " where disposition = 'settled' and run_group <= " ~ old) -%}
                {%- endif -%}
            {%- endif -%}
            {%- set after = _merge_start(this, number, 'run_group', "disposition = 'settled'") -%}
            {%- if after is not none -%}
                {%- do _merge_partitions(this, after, number, 'run_group', ['settled'], 'disposition') -%}
            {%- endif -%}
            {%- do _vacuum_table(this) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro clean_up_leases() -%}
    {#-
        Removes the files of old versions after processors have written 200 new ones. It changes no rows, because that could conflict with a
        processor and fail the run.
    -#}
    {%- if execute -%}
        {%- set newest = run_query('describe history ' ~ this ~ ' limit 200') -%}
        {%- if newest | length == 200 and 'VACUUM END' not in newest.columns['operation'].values() -%}
            {%- do _vacuum_table(this) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}

{% macro _merge_start(relation, number, column, one_row_each) -%}
    {#-
        The batch after which a table's groups are merged, or none if no merge is due or there is only one group. Every
        resequencer__tidy_every-th batch completes a group, which reaches back to the previous group. Groups of fewer than
        resequencer__tidy_every batches are merged. Once resequencer__tidy_every squared batches follow the last group of that width, all of
        them are merged. The next merge therefore picks up whatever a crash left unmerged. `column` is the partition column that holds the
        batch. `one_row_each` is a SQL condition that selects at least one row of each partition.
    -#}
    {%- set every = settings().tidy_every -%}
    {%- if number is none or number == 0 or number % every != 0 -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set begin = [0, number - 2 * every * every] | max -%}
    {%- set found = run_query(
        'select distinct cast(' ~ column ~ ' as string) from ' ~ relation ~ ' where ' ~ one_row_each
        ~ ' and ' ~ column ~ ' > ' ~ begin ~ ' and ' ~ column ~ ' <= ' ~ number
    ).columns[0].values() -%}
    {%- set groups = found | map('int') | sort -%}
    {%- set ns = namespace(before=begin, merged=begin, wide=begin) -%}
    {%- for group in groups -%}
        {%- if group - ns.before >= every -%}{%- set ns.merged = group -%}{%- endif -%}
        {%- if group - ns.before >= every * every -%}{%- set ns.wide = group -%}{%- endif -%}
        {%- set ns.before = group -%}
    {%- endfor -%}
    {%- set after = ns.wide if number - ns.wide >= every * every else ns.merged -%}
    {%- do return(after if groups | select('gt', after) | list | length > 1 else none) -%}
{%- endmacro %}

{% macro _merge_partitions(relation, after, number, column, kinds, kind_column) -%}
    {#-
        Merges the partitions of the batches after `after` (_merge_start) up to `number` into one, named after the newest. A row is
        therefore written at most three times, and the number of files grows by one per resequencer__tidy_every squared batches. The merge
        is one commit, and does not block other writers. Only `column` changes, and only in rows whose `kind_column` is in `kinds`.
    -#}
    {%- set merged = kind_column ~ ' in ' ~ sql_texts(kinds) ~ ' and ' ~ column ~ ' > ' ~ after ~ ' and ' ~ column ~ ' <= ' ~ number -%}
    {#- The insert matches columns by position, and columns that a later release added come after the partition columns. -#}
    {%- set values = [] -%}
    {%- for row in run_query('describe query select * from ' ~ relation).rows -%}
        {%- do values.append('cast(' ~ number ~ ' as bigint) as ' ~ column if row[0] == column else '`' ~ row[0] ~ '`') -%}
    {%- endfor -%}
    {%- do run_query(
        'insert into ' ~ relation ~ ' replace where ' ~ merged
        ~ ' select /*+ rebalance(' ~ kind_column ~ ') */ ' ~ values | join(', ')
        ~ ' from ' ~ relation ~ ' where ' ~ merged
    ) -%}
{%- endmacro %}

{% macro _vacuum_table(relation) -%}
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
        Delta lists the folder in 10,000 tasks by default. On S3 it leaves VACUUM out of the history by default, and clean_up_leases reads
        that.
    -#}
    {%- set changed = {
        'spark.sql.sources.parallelPartitionDiscovery.parallelism': '8', 'spark.databricks.delta.vacuum.logging.enabled': 'true'
    } -%}
    {%- do override_spark_conf(changed) -%}
    {%- do run_query('vacuum ' ~ relation) -%}
    {%- do restore_spark_conf(changed | list) -%}
{%- endmacro %}
