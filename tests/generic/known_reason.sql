{#- Each reason of an outlet is in macros/ordering/reasons.sql. -#}
{% test known_reason(model, column_name, outlet) %}

select
    {{ column_name }} as unknown_reason,
    count(*) as row_count
from {{ model }}
where {{ column_name }} not in ('{{ resequencer.outlet_reasons()[outlet] | join("', '") }}')
group by {{ column_name }}

{% endtest %}
