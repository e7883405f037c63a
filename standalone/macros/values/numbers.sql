{% macro exact_bigint(sql, type=none) -%}
    {#- A whole number of any type as a bigint. A fraction and an overflow are invalid. -#}
    {%- set of_decimal = 'try_cast(if(' ~ resequencer.operand(sql) ~ ' % 1 = 0, ' ~ sql ~ ', null) as bigint)' -%}
    {%- do return(resequencer.conversion(type, {
        'bigint': resequencer.operand(sql),
        '(tiny|small)?int': 'bigint(' ~ sql ~ ')',
        'decimal[(][0-9]+,0[)]': 'try_cast(' ~ sql ~ ' as bigint)',
        'decimal.*': of_decimal,
        '.+': resequencer.as_integer(resequencer.text_of(sql, type)),
        '': 'coalesce(try_cast(string(' ~ sql ~ ') as bigint), '
            ~ resequencer.with_value('_text', resequencer.text_of_number(sql), resequencer.as_integer('_text')) ~ ')',
    })) -%}
{%- endmacro %}

{% macro text_of_number(sql) -%}
    {#- The text of any value. Spark writes some whole decimals as 1.000, which is ambiguous, or as 0E-20. Those lose their places. -#}
    case
        when typeof({{ sql }}) rlike '^decimal.*,(3|19|[23][0-9])[)]' then regexp_replace(string({{ sql }}), '[.]0+$|(?<=^0)E.*', '')
        else string({{ sql }})
    end
{%- endmacro %}

{% macro as_integer(expression) -%}
    {#-
        Parses text as a bigint, including forms such as 12.0 or 1.2e1. It works on decimal digits, never through a double, and never
        rounds. A fraction, an overflow or other text gives null.
    -#}
    coalesce(
        try_cast({{ expression }} as bigint),
        case
            when {{ resequencer.is_formatted_number(expression) }} then null
            when {{ expression }} rlike {{ resequencer.sql_text('^\\s*[+-]?[0-9]+[.]0*\\s*$') }}
                then try_cast(split_part({{ expression }}, '.', 1) as bigint)
            when {{ expression }} rlike '[0-9][.]?[eE]' and {{ resequencer.as_exact_decimal(expression) }} % 1 = 0
                then try_cast(try_cast({{ expression }} as decimal(20, 0)) as bigint)
        end
    )
{%- endmacro %}

{% macro is_formatted_number(expression) -%}
    {#-
        Whether text is a whole number as a spreadsheet shows it. 1.000 is a thousand in many countries.
        1.23457E+11 has lost digits. Only such an exponent has a sign and two digits, and more places than the number has.
    -#}
    (
        {{ expression }} rlike {{ resequencer.sql_text('^\\s*[+-]?[1-9][0-9]{0,2}[.]000\\s*$') }}
        or try_cast(nullif(regexp_extract({{ expression }}, 'E[+]([0-9]{2,3})(?![0-9])', 1), '') as int)
            > length(regexp_extract({{ expression }}, '[.]([0-9]*)', 1))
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
    {%- set number = '^\\s*[+-]?([0-9]{1,100}([.][0-9]{0,100})?|[.][0-9]{1,100})([eE][+-]?[0-9]{1,9})?\\s*$' -%}
    case
        when
            {{ expression }} rlike {{ resequencer.sql_text(number) }}
            and length(regexp_extract({{ expression }}, '[.]([0-9]*?)0*(?![0-9])', 1))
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
