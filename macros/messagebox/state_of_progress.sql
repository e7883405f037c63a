{% macro state_of_progress(action) -%}
    {#- The state of an instance after an action that only reports its progress. Null for other events. -#}
    case {{ action }} when 'ready' then 1 when 'begin' then 2 when 'dehydrate' then 8 when 'break' then 64 end
{%- endmacro %}
