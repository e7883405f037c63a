{% macro as_numeral(expression) -%}
    {#-
        Encodes a whole number of any length as text that sorts in numeric order. It accepts the forms of as_integer, with exponents of up
        to four digits, and gives null otherwise. The digit count comes first, so longer numbers sort higher. Negative numbers are mirrored.
        numeral_text decodes the result.
    -#}
    {%- set parts = "'^\\\\s*([+-]?)([0-9]*+)[.]?([0-9]*+)(?:[eE]([+-]?[0-9]+))?\\\\s*$'" -%}
    case
        when {{ is_formatted_number(expression) }} then null
        when {{ expression }} rlike '^\\s*[+-]?([0-9]+([.][0-9]*)?|[.][0-9]+)([eE][+-]?[0-9]{1,4})?\\s*$' then element_at(transform(transform(
            -- Extracts the digits, and counts those before the decimal point.
            array(struct(
                regexp_extract({{ expression }}, {{ parts }}, 1) = '-' as is_negative,
                concat(regexp_extract({{ expression }}, {{ parts }}, 2), trim(trailing '0' from regexp_extract({{ expression }}, {{ parts }}, 3))) as digits,
                length(regexp_extract({{ expression }}, {{ parts }}, 2))
                    + coalesce(try_cast(regexp_extract({{ expression }}, {{ parts }}, 4) as int), 0) as point
            )),
            one -> struct(one.is_negative, trim(leading '0' from case
                when one.point >= length(one.digits) then rpad(one.digits, one.point, '0')
                when trim(leading '0' from substring(one.digits, greatest(one.point, 0) + 1)) = '' then left(one.digits, greatest(one.point, 0))
            end) as digits)
        ), one -> case
            when one.is_negative and one.digits <> ''
                then concat('0', lpad(9999999999 - length(one.digits), 10, '0'), ':', translate(one.digits, '0123456789', '9876543210'))
            else concat('1', lpad(length(one.digits), 10, '0'), ':', one.digits)
        end), 1)
    end
{%- endmacro %}

{% macro numeral_text(value) -%}
    {#- Decodes the result of as_numeral to the number without redundant zeros. Any other text is unchanged. -#}
    case
        when {{ value }} rlike '^1[0-9]{10}:[0-9]*$' then coalesce(nullif(substring({{ value }}, 13), ''), '0')
        when {{ value }} rlike '^0[0-9]{10}:[0-9]+$' then concat('-', translate(substring({{ value }}, 13), '0123456789', '9876543210'))
        else {{ value }}
    end
{%- endmacro %}

{% macro as_json(struct, keeps_nulls=false) -%}
    {#- A struct as JSON text. Times keep all their digits and are in UTC, whatever the session's time zone is. -#}
    to_json({{ struct }}, {{ _json_row_options(keeps_nulls) }})
{%- endmacro %}

{% macro _json_row_options(keeps_nulls=false) -%}
    {#- The options for writing a table row as JSON and reading it back without loss, as a SQL map. -#}
    map('timeZone', 'UTC', 'timestampFormat', "yyyy-MM-dd'T'HH:mm:ss.SSSSSSXXX", 'timestampNTZFormat', "yyyy-MM-dd'T'HH:mm:ss.SSSSSS"
    {{- ", 'ignoreNullFields', 'false'" if keeps_nulls }})
{%- endmacro %}

{% macro parse_table_row(text, fields) -%}
    {#- Parses the JSON of a table row (_json_row_options) back into a struct of its typed columns. -#}
    {%- set quoted = {} -%}
    {%- for name in fields -%}{%- do quoted.update({quoted_name(name): fields[name]}) -%}{%- endfor -%}
    from_json({{ text }}, {{ sql_text(struct_type_of(quoted)) }}, {{ _json_row_options() }})
{%- endmacro %}

{% macro utc_text(timestamp) -%}
    {#- A readable timestamp such as 2026-01-31 12:00:00.000000 UTC. date_format would use the session's time zone. -#}
    case
        when {{ timestamp }} is not null
            then concat(
                to_csv(named_struct('at', {{ timestamp }}), map('timeZone', 'UTC', 'timestampFormat', 'yyyy-MM-dd HH:mm:ss.SSSSSS')),
                ' UTC'
            )
    end
{%- endmacro %}
