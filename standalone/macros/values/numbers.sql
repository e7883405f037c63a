{% macro exact_bigint(sql, type=none) -%}
    {#- 7, 7.0 and 0.7e1 give 7. A fraction and an overflow are invalid. -#}
    {%- set text = resequencer._text_of(sql, type) -%}
    {%- set of_text -%}
        coalesce(try_cast({{ text }} as bigint), case
            when {{ text }} rlike '^ *[+-]?[0-9]+([.][0-9]{0,18}0*)?([eE][+]?[0-9]{1,2}|[eE]-[0-9])? *$'
                and try_cast({{ text }} as decimal(38, 18)) % 1 = 0
                then try_cast(try_cast({{ text }} as decimal(38, 18)) as bigint)
        end)
    {%- endset -%}
    {%- do return(resequencer._conversion(type, {
        'bigint': resequencer.operand(sql),
        '(tiny|small)?int': 'bigint(' ~ sql ~ ')',
        'decimal[(][0-9]+,0[)]': 'try_cast(' ~ sql ~ ' as bigint)',
        '.*': of_text,
    })) -%}
{%- endmacro %}

{% macro as_integer(expression) -%}
    {#-
        Parses text as a bigint, including forms such as 12.0 or 1.2e1. It works on decimal digits, never through a double, and never
        rounds. A fraction, an overflow or other text gives null.
    -#}
    coalesce(
        try_cast({{ expression }} as bigint),
        case
            when {{ expression }} rlike '^\\s*[+-]?[0-9]+[.]0*\\s*$' then try_cast(split_part({{ expression }}, '.', 1) as bigint)
            when {{ expression }} rlike '[0-9][.]?[eE]' and {{ resequencer.as_exact_decimal(expression) }} % 1 = 0
                then try_cast(try_cast({{ expression }} as decimal(20, 0)) as bigint)
        end
    )
{%- endmacro %}

{% macro as_exact_decimal(expression) -%}
    {#-
        Parses text, with or without an exponent, as a decimal with 20 digits before the point and 18 after it. The result is null if the
        text is not such a number, or would need rounding.
    -#}
    {#-
        The value is bounded and limited to 18 places before the cast, because Java would expand 1e-999999999 to round it. A missing
        exponent is null, because try_cast on an empty string throws and catches an exception for every row.
    -#}
    {%- set number = '^\\\\s*[+-]?([0-9]{1,100}([.][0-9]{0,100})?|[.][0-9]{1,100})([eE][+-]?[0-9]{1,9})?\\\\s*$' -%}
    case
        when
            {{ expression }} rlike '{{ number }}'
            and length(regexp_extract({{ expression }}, '[.]([0-9]*?)0*(?:[eE]|\\s*$)', 1))
            - coalesce(try_cast(nullif(regexp_extract({{ expression }}, '[eE]([+-]?[0-9]+)', 1), '') as int), 0) <= 18
            then try_cast({{ expression }} as decimal(38, 18))
    end
{%- endmacro %}

{% macro always_fits_bigint(type) -%}
    {%- do return(type in ['tinyint', 'smallint', 'int', 'bigint']) -%}
{%- endmacro %}

{% macro whole_number_types() -%}
    (tiny|small|big)?int|decimal[(][0-9]+,0[)]
{%- endmacro %}
