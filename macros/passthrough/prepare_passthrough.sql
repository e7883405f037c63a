{% macro prepare_passthrough(ledger, last) -%}
    {#- `last` has the ledger's columns, so a usual run needs no query. The new column is one commit, which rewrites no file. -#}
    {%- if ledger is not none -%}
        {%- set is_stored = ',passthrough:' in last.columns if last and not is_format_1(last) else has_passthrough_column(ledger) -%}
        {%- if passthrough_columns() and not is_stored -%}
            {%- do run_query('alter table ' ~ ledger ~ ' add columns (passthrough map<string,string>)') -%}
        {%- endif -%}
        {%- do remembered('passthrough', dict).update({'is_stored': is_stored and not flags.FULL_REFRESH}) -%}
    {%- endif -%}
{%- endmacro %}
