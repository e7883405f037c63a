{% macro carries_passthrough() -%}
    {#- The ledger keeps the column after the setting is removed. prepare_passthrough notes that at the start of a run. -#}
    {%- if not execute or model.resource_type == 'unit_test' -%}{%- do return(false) -%}{%- endif -%}
    {%- do return(true if var('resequencer__passthrough_columns', none) else remembered('passthrough', dict).get('is_stored', false)) -%}
{%- endmacro %}
