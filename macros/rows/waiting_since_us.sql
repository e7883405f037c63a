{% macro waiting_since_us() -%}
    {#- When a message's bake time begins: on arrival, or on the arrival of the copy that it has replaced. -#}
    coalesce(extras.baking_since_us, arrival_moment.us)
{%- endmacro %}
