{% macro highest_covered() -%}
    {#- The highest number that a message covers, as SQL over `ledger` and `order_groups`: its key, or with span_to the end of its span. -#}
    case
        when order_groups.linked_by is distinct from 'span_to' then ledger.sequence_number
        when order_groups.wrap_at is null then ledger.linked_number
        else ledger.sequence_number + pmod(ledger.linked_number - ledger.sequence_number, order_groups.wrap_at - order_groups.wrap_to)
    end
{%- endmacro %}
