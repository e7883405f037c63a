{% macro sign_of_operand(value, operand, operator, number) -%}
    {#-
        Compares a property with an operand (read_operands): -1, 0 or 1, or null if the property does not convert to its type. `number` is
        the property as a number, if it is one. For an operator that tests part of a string or number, 0 means that it holds.
    -#}
    case
        when {{ operator }} in ('prefix', 'suffix', 'contains', 'pattern')
            then case when transform(array(case when {{ operand }}.ignore_case then lower({{ value }}) else {{ value }} end),
                folded -> case {{ operator }}
                when 'prefix' then startswith(folded, {{ operand }}.text)
                when 'suffix' then endswith(folded, {{ operand }}.text)
                when 'contains' then contains(folded, {{ operand }}.text)
                else {{ value }} rlike {{ operand }}.text
            end)[0] then 0 end
        when {{ operand }}.type = 'number'
            then transform(array({{ number }}), number -> case
                when {{ operator }} = 'bits'
                    then case when try_cast(number as bigint) = number
                        and try_cast(number as bigint) & cast({{ operand }}.number as bigint) = cast({{ operand }}.number as bigint) then 0 end
                when number < {{ operand }}.number then -1
                when number = {{ operand }}.number then 0
                when number > {{ operand }}.number then 1
            end)[0]
        when {{ operand }}.type = 'boolean'
            then case lower({{ value }}) when 'true' then case when {{ operand }}.boolean then 0 else 1 end
                when 'false' then case when {{ operand }}.boolean then -1 else 0 end end
        {% if 'time' in comparable_types() -%}
        when {{ operand }}.type = 'time'
            then transform(array({{ compared_as('time', value) }}),
                us -> case when us < {{ operand }}.us then -1 when us = {{ operand }}.us then 0 when us > {{ operand }}.us then 1 end)[0]
        {% endif -%}
        else transform(array(case when {{ operand }}.ignore_case then lower({{ value }}) else {{ value }} end), folded -> case
            when folded < {{ operand }}.text then -1 when folded = {{ operand }}.text then 0 when folded > {{ operand }}.text then 1
        end)[0]
    end
{%- endmacro %}
