{% macro as_numeral(expression) -%}
    {#-
        Encodes a whole number of any length as text that sorts in numeric order. It accepts the forms of as_integer, with exponents of up
        to four digits, and gives null otherwise. The digit count comes first, so longer numbers sort higher. Negative numbers are mirrored.
        numeral_text decodes the result.
    -#}
    {%- set parts = "'^\\\\s*([+-]?)([0-9]*+)[.]?([0-9]*+)(?:[eE]([+-]?[0-9]+))?\\\\s*$'" -%}
    case
        when {{ expression }} rlike '^\\s*[+-]?([0-9]+([.][0-9]*)?|[.][0-9]+)([eE][+-]?[0-9]{1,4})?\\s*$' then element_at(transform(transform(
            -- Extracts the digits, and counts those before the decimal point.
            array(struct(
                regexp_extract({{ expression }}, {{ parts }}, 1) = '-' as is_negative,
                concat(regexp_extract({{ expression }}, {{ parts }}, 2), rtrim('0', regexp_extract({{ expression }}, {{ parts }}, 3))) as digits,
                length(regexp_extract({{ expression }}, {{ parts }}, 2))
                    + coalesce(try_cast(regexp_extract({{ expression }}, {{ parts }}, 4) as int), 0) as point
            )),
            one -> struct(one.is_negative, ltrim('0', case
                when one.point >= length(one.digits) then rpad(one.digits, one.point, '0')
                when ltrim('0', substring(one.digits, greatest(one.point, 0) + 1)) = '' then left(one.digits, greatest(one.point, 0))
            end) as digits)
        ), one -> case
            when one.is_negative and one.digits <> ''
                then concat('0', lpad(9999999999 - length(one.digits), 10, '0'), ':', translate(one.digits, '0123456789', '9876543210'))
            else concat('1', lpad(length(one.digits), 10, '0'), ':', one.digits)
        end), 1)
    end
{%- endmacro %}
