{% macro sign_of_operand(value, operand, operator, number) -%}
    {#-
        Compares a property with an operand (read_operands): -1, 0 or 1, or null if the property does not convert to its type. `number` is
        the property as a number, if it is one. For an operator that tests part of a string or number, 0 means that it holds.
    -#}
    {%- set text %}if({{ operand }}.ignore_case, lower({{ value }}), {{ value }}){% endset -%}
    case
        when {{ operator }} in ('prefix', 'suffix', 'contains', 'pattern', 'bits')
            then if(case {{ operator }}
                when 'prefix' then startswith({{ text }}, {{ operand }}.text)
                when 'suffix' then endswith({{ text }}, {{ operand }}.text)
                when 'contains' then contains({{ text }}, {{ operand }}.text)
                when 'pattern' then {{ value }} rlike {{ operand }}.text
                else try_cast({{ number }} as bigint) = {{ number }}
                    and try_cast({{ number }} as bigint) & bigint({{ operand }}.number) = bigint({{ operand }}.number)
            end, 0, null)
        when {{ operand }}.type = 'number' then if({{ number }} > {{ operand }}.number, 1, -int({{ number }} < {{ operand }}.number))
        when {{ operand }}.type = 'boolean' then int({{ compared_as('boolean', value) }}) - int({{ operand }}.boolean)
        {% if 'time' in comparable_types() -%}
        when {{ operand }}.type = 'time' then int(sign(cast({{ compared_as('time', value) }} as decimal(20, 0)) - {{ operand }}.us))
        {% endif -%}
        else if({{ text }} > {{ operand }}.text, 1, -int({{ text }} < {{ operand }}.text))
    end
{%- endmacro %}
