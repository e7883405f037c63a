{% macro has_passthrough_column(ledger) -%}
    {%- do return('passthrough' in run_query('show columns in ' ~ ledger).columns[0].values()) -%}
{%- endmacro %}
