{% macro migrate_lake(unnumbered, last) -%}
    {#-
        Brings the tables without a format number to today's format, and adds the columns that older arrivals lack.
        Each step is one Delta commit, and the number comes last or in the same commit.
        So a run that is killed leaves each table whole, and the next run does the remaining steps.
    -#}
    {%- for name in unnumbered -%}
        {%- set relation = model_relation(name) -%}
        {%- if name == 'resequencer__ledger' and is_format_1(last) -%}
            {%- do log('resequencer: ' ~ relation ~ ' is being migrated from format 1 to format ' ~ stored_format() ~ '.', info=true) -%}
            {%- do _replace_ledger(relation, _ledger_from_format_1(relation, last)) -%}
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
{%- endmacro %}
