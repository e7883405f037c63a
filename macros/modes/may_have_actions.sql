{% macro may_have_actions() -%}
    {#- Whether this batch may have an operator action, or a number that one has filled. Most batches have neither. -#}
    {%- if not execute or model.resource_type == 'unit_test' -%}{%- do return(true) -%}{%- endif -%}
    {%- do current_batch() -%}
    {%- do return(context.get('_resequencer_actions', {}).get('any', true)) -%}
{%- endmacro %}
