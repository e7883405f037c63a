{% macro expect_records(landing, files, ingest) -%}
    {#- Notes the new files that may give no row, for warn_of_files_without_records. Python's survey clears most files. -#}
    {%- set expected = remembered('expected_records', _no_files, [this.identifier]) -%}
    {%- for file in files if file.is_readable and (not file.known or file.plan.get('is_replaced')) -%}
        {%- set state = file.plan.get('state', {}) -%}
        {%- if not (state.get('waits') or file.plan.get('has_time') or (state.get('count') and landing.records is none)) -%}
            {%- do expected.append({'landing': landing, 'path': file.path, 'ingest': ingest}) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro warn_of_files_without_records() -%}
    {#- Warns of the files for which this ingest has stored neither a record nor a failure (post-hook). -#}
    {%- set expected = remembered('expected_records', _no_files, [this.identifier]) if execute else [] -%}
    {%- if expected -%}
        {%- set stored = set(run_query(
            'select distinct file_path from ' ~ this ~ " where kind <> 'file' and ingest_batch = " ~ expected[0].ingest
        ).rows | map(attribute=0)) -%}
        {%- for _, files in expected | rejectattr('path', 'in', stored) | groupby('landing.setting') -%}
            {%- do _warn_of_unread_files(files[0].landing, 'no_records', files | map(attribute='path') | list) -%}
        {%- endfor -%}
    {%- endif -%}
{%- endmacro %}

{% macro _no_files(table) -%}
    {%- do return([]) -%}
{%- endmacro %}
