{#-
    Each decoder takes SQL for an array of values with their `text`, their `encoding` and the `scale` of the result.
    A bad value gives null.
-#}

{% macro decoded_numbers(values) -%}
    {#-
        Numbers as text that a cast will not round. A decimal's digits are a two's complement number in base64, unless they end in a
        blank (_event_texts). A numeric without a precision sends its scale beside them.
    -#}
    {%- set with_bytes -%}
        transform({{ values }}, one -> case
            when startswith(one.text, '{') then (
                one, hex(try_to_binary(get_json_object(one.text, '$.value'), 'base64')) as bytes,
                try_cast(get_json_object(one.text, '$.scale') as int) as shift
            )
            when startswith(one.encoding, 'Decimal') and not endswith(one.text, ' ') then (
                one, coalesce(hex(if(length(one.text) % 4 = 0, try_to_binary(one.text, 'base64'), null)), '') as bytes,
                try_cast(substr(one.encoding, 8) as int) as shift
            )
            else (one, null as bytes, 0 as shift)
        end)
    {%- endset -%}
    {%- set as_text -%}
        transform({{ with_bytes }}, sent -> (sent.one.scale as scale, case
            when sent.bytes is null then rtrim(sent.one.text)
            when length(sent.bytes) between 2 and 16 then conv(lpad(sent.bytes, 16, if(sent.bytes >= '8', 'F', '0')), 16, -10)
            when length(sent.bytes) between 18 and 56 then {{ resequencer._long_number('sent.bytes') }}
        end || if(sent.shift = 0, '', 'E' || string(-sent.shift)) as text))
    {%- endset -%}
    transform({{ as_text }}, one -> case
        when one.scale is null or endswith(one.text, 'E-' || string(one.scale)) and not contains(one.text, '.')
            or one.text rlike '^[-0.]+(E|$)'
            or length(regexp_extract(one.text, '[.]([0-9]*)')) - length(regexp_extract(replace(one.text, '.'), '(0*)([eE]|$)'))
            - coalesce(try_cast(regexp_extract(one.text, '[eE](.*)') as smallint), 0) <= one.scale then one.text
    end)
{%- endmacro %}

{% macro _long_number(bytes) -%}
    {#- Spark's decimals have 38 digits and MySQL's have 65. So the magnitude is summed in two parts, of which the lower has 34 digits. -#}
    {%- set base = '1' ~ '0' * 34 -%}
    aggregate(
        transform(regexp_extract_all({{ bytes }}, '..', 0), (byte, at) -> if(
            {{ bytes }} >= '8', 255 - int(conv(byte, 16, 10)) + int(2 * at + 2 = length({{ bytes }})), int(conv(byte, 16, 10))
        )),
        cast(array(0, 0) as array<decimal(38,0)>),
        (parts, byte) -> array(parts[0] * 256 + (parts[1] * 256 + byte) div {{ base }}, (parts[1] * 256 + byte) % {{ base }}),
        parts -> concat(if({{ bytes }} >= '8', '-', ''), string(parts[0]), lpad(string(parts[1]), 34, '0'))
    )
{%- endmacro %}

{% macro decoded_instants(values) -%}
    {#- Microseconds since 1970, in the years 1 to 9999. -#}
    {%- set written -%}
        if(one.text rlike '^[0-9]{4}-', regexp_replace(regexp_replace(one.text, '^(.{10})Z?$', '$1T00:00:00'), '(T[0-9:.]+)$', '$1Z'), null)
    {%- endset -%}
    transform({{ resequencer._microseconds(values, written) }}, us -> if(us between -62135596800000000 and 253402300799999999, us, null))
{%- endmacro %}

{% macro decoded_times(values) -%}
    {#- A time of day as text. In MySQL it may also be a duration of up to 839 hours. -#}
    transform({{ resequencer._microseconds(values, "'1970-01-01T' || replace(one.text, 'Z') || 'Z'") }}, us -> case
        when us between -3020400000000 and 3020400000000 then replace(format_string(
            '%s%02d:%02d:%02d.%06d', if(us < 0, '-', ''),
            abs(us) div 3600000000, abs(us) div 60000000 % 60, abs(us) div 1000000 % 60, abs(us) % 1000000
        ), '.000000')
    end)
{%- endmacro %}

{% macro _microseconds(values, written) -%}
    {#- A number has the unit of its encoding. `written` is SQL that completes any other text to a timestamp with a zone. -#}
    transform({{ values }}, one -> case
        when one.text not rlike '^-?[0-9]+ ?$' then unix_micros(try_cast({{ written }} as timestamp))
        when startswith(one.encoding, 'Nano') then try_cast(one.text as bigint) div 1000
        else try_multiply(try_cast(one.text as bigint), map('Micr', 1, 'Time', 1000, 'Date', 86400000000)[left(one.encoding, 4)])
    end)
{%- endmacro %}
