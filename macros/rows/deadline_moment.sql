{% macro deadline_moment() -%}
    {#- An entry's deadline_us as a moment. A deadline passes before the arrivals of its microsecond; a bake time of 0 ends on arrival. -#}
    coalesce(case when deadline_us = arrival_moment.us then arrival_moment end, {{ moment_of_timer('deadline_us') }})
{%- endmacro %}
