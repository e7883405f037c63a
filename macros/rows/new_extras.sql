{% macro new_extras() -%}
    {#- The column `extras` of a new message. It is null unless the message claims, or can be claimed. -#}
    case when claim is not null then {{ row_of('extras', claim='claim') }} end
{%- endmacro %}
