{% macro migrate_lake(unnumbered, last) -%}
    {#-
        Brings the tables without a format number to today's format, and adds the columns that the tables lack.
        Each step is one Delta commit, and the number comes last or in the same commit.
        So a run that is killed leaves each table whole, and the next run does the remaining steps.
    -#}
    {%- for name in unnumbered -%}
        {%- set relation = model_relation(name) -%}
        {%- if name == 'resequencer__ledger' and is_format_1(last) -%}
            {%- do log('resequencer: ' ~ relation ~ ' is being migrated from format 1 to format ' ~ stored_format() ~ '.', info=true) -%}
            {%- do _replace_ledger(relation, ledger_from_format_1(relation, last)) -%}
            {%- do log('resequencer: The migration is committed.', info=true) -%}
        {%- else -%}
            {%- if name == 'resequencer__arrivals' and 'cursor' not in adapter.get_columns_in_relation(relation) | map(attribute='name') -%}
                {%- do run_query('alter table ' ~ relation ~ ' add columns (cursor bigint after record_json)') -%}
            {%- endif -%}
            {%- do run_query('alter table ' ~ relation ~ " set tblproperties ('resequencer.format' = '" ~ stored_format() ~ "')") -%}
        {%- endif -%}
    {%- endfor -%}
    {%- set arrivals = model_relation('resequencer__arrivals') -%}
    {%- if arrivals is not none -%}
        {%- set stored = run_query('show columns in ' ~ arrivals).columns[0].values() -%}
        {%- set lacking = {
            'ingested_at': 'timestamp', 'is_timed_by_file': 'boolean', 'fault': 'string', 'read_state': 'string', 'line': 'bigint',
            'record_values': 'array<struct<key: string, value: string>>',
        }.items() | rejectattr('0', 'in', stored) | map('join', ' ') | join(', ') -%}
        {%- do run_query('alter table ' ~ arrivals ~ ' add columns (' ~ lacking ~ ')') if lacking -%}
    {%- endif -%}
    {%- do add_new_columns(last) -%}
{%- endmacro %}

{% macro stored_format() -%}
    {#-
        The number of the format in which this release stores a lake. The ledger and the arrivals have it as the property
        resequencer.format.
    -#}
    {%- do return(2) -%}
{%- endmacro %}

{% macro check_format() -%}
    {#- Stops the run if a newer release has written the lake. Returns the names of the tables that have no format number yet. -#}
    {%- set unnumbered = [] -%}
    {%- for name in ['resequencer__arrivals', 'resequencer__ledger'] -%}
        {%- set relation = model_relation(name) -%}
        {%- set number = table_properties(relation).get('resequencer.format') if relation is not none else stored_format() -%}
        {%- if number is none -%}
            {%- do unnumbered.append(name) -%}
        {%- elif number | string != stored_format() | string -%}
            {%- do setting_error(
                relation | string,
                'is stored in format ' ~ number ~ ', and this release of resequencer reads formats up to ' ~ stored_format(),
                'upgrade resequencer to the release that wrote this lake, or a later one. Nothing has been written'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(unnumbered) -%}
{%- endmacro %}

{% macro is_format_1(last) -%}
    {#- Whether the ledger is in format 1. That format has no number, but it alone has the column has_turn and lacks ingest. -#}
    {%- do return(last is not none and ',has_turn:' in last.columns and ',ingest:' not in last.columns) -%}
{%- endmacro %}

{% macro _replace_ledger(ledger, query) -%}
    {#-
        Replaces the rows and columns of the ledger in one commit, and gives it the format number. Its properties, comment and history
        stay.
    -#}
    {%- set properties = [] -%}
    {%- for name, value in dict(table_properties(ledger), **{'resequencer.format': stored_format() | string}).items() -%}
        {%- do properties.append(sql_text(name) ~ ' = ' ~ sql_text(value)) -%}
    {%- endfor -%}
    {%- set comment = run_query('describe detail ' ~ ledger).rows[0]['description'] -%}
    {%- do run_query(
        'create or replace table ' ~ ledger ~ ' using delta partitioned by (disposition, batch_group)'
        ~ (' comment ' ~ sql_text(comment) if comment) ~ ' tblproperties (' ~ properties | join(', ') ~ ') as ' ~ query
    ) -%}
{%- endmacro %}
