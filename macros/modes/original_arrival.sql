{% macro original_arrival(of='') -%}
    {#- The moment at which an entry arrived, where it may count as having come later (restart): by that it is known from run to run. -#}
    {{- 'coalesce(' ~ of ~ 'extras.original_arrival, ' ~ of ~ 'arrival_moment)' if has_mode('restarts') else of ~ 'arrival_moment' -}}
{%- endmacro %}
