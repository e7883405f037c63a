{% macro purge_deleted_rows(table, format) -%}
    {#- A delete may only mark its rows. This rewrites those files, and removes the files of all earlier versions. -#}
    {%- do (resequencer._purge_delta if format == 'delta' else resequencer._purge_iceberg)(table) -%}
{%- endmacro %}

{% macro _purge_delta(table) -%}
    {#-
        A full vacuum without retention would delete the files that another job is writing. `lite` deletes only those that a commit has
        removed. It needs an earlier full vacuum once the log has been shortened. A SQL warehouse takes the retention only as a property.
    -#}
    {%- set property = 'delta.deletedFileRetentionDuration' -%}
    {%- set before = run_query('show tblproperties ' ~ table).rows | selectattr(0, 'eq', property) | map(attribute=1) | list -%}
    {%- set set_retention = 'alter table ' ~ table ~ ' set tblproperties (' ~ property ~ ' = ' -%}
    {%- for statement in [
        'reorg table ' ~ table ~ ' apply (purge)',
        'vacuum ' ~ table,
        'vacuum ' ~ table ~ ' lite dry run',
        set_retention ~ "'interval 0 hours')",
        'vacuum ' ~ table ~ ' lite',
        set_retention ~ resequencer.sql_text(before[0]) ~ ')' if before
        else 'alter table ' ~ table ~ ' unset tblproperties (' ~ property ~ ')',
    ] -%}
        {%- do run_query(statement) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _purge_iceberg(table) -%}
    {%- set parts = modules.re.findall('`[^`]+`|[^.]+', table) -%}
    {%- set call = 'call ' ~ (parts[0] if parts | length > 2 else run_query('select current_catalog()').rows[0][0]) ~ '.system.' -%}
    {%- set named = '(table => ' ~ resequencer.sql_text(table) -%}
    {%- do run_query(call ~ 'rewrite_data_files' ~ named ~ ", options => map('delete-file-threshold', '1'))") -%}
    {%- do run_query(call ~ 'expire_snapshots' ~ named ~ ", older_than => timestamp '9999-01-01 00:00:00', retain_last => 1)") -%}
{%- endmacro %}
