{#-
    A sort key has one or more parts. A `part` is a dictionary with its `sql`, its `type` or none, and whether it `is_text`.
    Any other part is a number or a time. That has a whole value, which counts microseconds for a time, and perhaps a fraction.
    Text that `is_number` is never read as a time.
-#}

{% macro sort_value(parts, first_whole=none) -%}
    {#- SQL that orders rows: a bigint, or a struct if the key is_wide_key. `first_whole` is the first part's sort_number, if known. -#}
    {%- if not resequencer.is_wide_key(parts) -%}{%- do return(first_whole or resequencer.sort_number(parts[0])) -%}{%- endif -%}
    {%- set fields = [] -%}
    {%- for part in parts -%}
        {%- do fields.append(((loop.first and first_whole) or resequencer.sort_number(part)) ~ ' as whole_' ~ loop.index) -%}
        {%- set rest = 'binary(string(' ~ part.sql ~ '))' if part.is_text else resequencer.sort_fraction(part) -%}
        {%- do fields.append(rest ~ ' as rest_' ~ loop.index) if rest -%}
    {%- endfor -%}
    {%- do return('struct(' ~ fields | join(', ') ~ ')') -%}
{%- endmacro %}

{% macro is_wide_key(parts) -%}
    {%- do return(parts | length > 1 or parts[0].is_text or resequencer._may_have_fraction(parts[0].type)) -%}
{%- endmacro %}

{% macro sort_number(part) -%}
    {#- The whole value of a part, which is 0 for text. The highest bigint is invalid, because a window looks above each key. -#}
    {%- set sql, type = part.sql, part.type -%}
    {%- if part.is_text -%}{%- do return('if(' ~ resequencer.is_empty(sql, type) ~ ', null, 0L)') -%}{%- endif -%}
    {%- set whole, time = resequencer.exact_bigint(sql, type), resequencer.microseconds_of_time(sql, type) -%}
    {%- if resequencer._may_have_fraction(type) -%}
        {%- set floor = 'try_cast(floor(' ~ resequencer._sort_decimal(sql, type) ~ ') as bigint)' -%}
        {%- set whole = floor if modules.re.match('decimal|float|double', type or '') else 'coalesce(' ~ whole ~ ', ' ~ floor ~ ')' -%}
    {%- endif -%}
    {%- set below_highest = 'nullif(' ~ whole ~ ', 9223372036854775807)' -%}
    {%- set is_time = resequencer.is_time_part(part) -%}
    {%- do return({
        'true': time,
        'false': whole if modules.re.fullmatch('(tiny|small)?int', type or '') else below_highest,
    }.get(is_time, 'if(' ~ is_time ~ ', ' ~ time ~ ', ' ~ below_highest ~ ')')) -%}
{%- endmacro %}

{% macro _may_have_fraction(type) -%}
    {%- do return(not modules.re.fullmatch(resequencer.whole_number_types() ~ '|timestamp(_ntz)?|date', type or '')) -%}
{%- endmacro %}

{% macro sort_fraction(part) -%}
    {#- What a number or a time has beyond its whole value, or none if its type has nothing. -#}
    {%- set sql, type = part.sql, part.type -%}
    {%- if not resequencer._may_have_fraction(type) -%}{%- do return(none) -%}{%- endif -%}
    {%- set is_time, of_number = resequencer.is_time_part(part), 'pmod(' ~ resequencer._sort_decimal(sql, type) ~ ', 1)' -%}
    {%- set digits = 'regexp_extract(' ~ resequencer.text_of(sql, type) ~ ", '[.,][0-9]{6}([0-9]{1,17})', 1)" -%}
    {%- set of_time = "try_cast('0.' || " ~ digits ~ " || '0' as decimal(18, 18))" -%}
    cast(nvl({{ of_number if is_time == 'false' else 'if(' ~ is_time ~ ', ' ~ of_time ~ ', ' ~ of_number ~ ')' }}, 0) as decimal(18, 18))
{%- endmacro %}

{% macro _sort_decimal(sql, type) -%}
    {#- A number with 18 places. Text such as 1.001 is invalid, because many countries write a thousand and one in that way. -#}
    {%- set of_number, text = 'try_cast(string(' ~ sql ~ ') as decimal(38, 18))', resequencer.text_of(sql, type) -%}
    {%- set is_ambiguous = text ~ ' rlike ' ~ resequencer.sql_text('^\\s*[+-]?[1-9][0-9]{0,2}[.][0-9]{3}\\s*$')
        ~ ' or ' ~ resequencer.is_formatted_number(text) -%}
    {%- set of_text = 'if(' ~ is_ambiguous ~ ', null, ' ~ resequencer.as_exact_decimal(text) ~ ')' -%}
    {%- do return(resequencer.conversion(type, {
        'decimal.*|float|double': 'try_cast(' ~ sql ~ ' as decimal(38, 18))',
        '.+': of_text,
        '': 'if(typeof(' ~ sql ~ ") rlike '^(decimal|float|double)', " ~ of_number ~ ', ' ~ of_text ~ ')',
    })) -%}
{%- endmacro %}

{% macro is_time_part(part) -%}
    {%- do return('false' if part.is_number else resequencer.is_time_key(part.sql, part.type)) -%}
{%- endmacro %}

{% macro is_time_key(sql, type=none) -%}
    {#- SQL for whether a sort key is read as a time. It is 'true' or 'false' if the type decides that. Text of digits is a number. -#}
    {%- set number = resequencer.sql_text('^\\s*[+-]?[0-9]*+[.]?[0-9]*+([eE][+-]?[0-9]+)?\\s*$') -%}
    {%- do return(resequencer.conversion(type, {
        'timestamp|timestamp_ntz|date': 'true',
        '(tiny|small|big)?int|decimal.*|float|double|binary': 'false',
        '.*': '(' ~ resequencer.text_of(sql, type) ~ ' not rlike ' ~ number ~ ')',
    })) -%}
{%- endmacro %}

{% macro is_plain_text(text) -%}
    {#-
        SQL for whether text is surely no number and no time. It has a letter, and it is a long id such as a ULID,
        or each number in it has leading zeros. So item-9 is not plain, because item-10 would come before it.
    -#}
    {%- set id, unpadded = '(?![0-9]{8}t)[0-9a-z]{20,}$|[0-9a-f]{8}-[0-9a-f-]{27}$', '(?<![0-9])([1-9]|0(?![0-9]))' -%}
    {{ text }} rlike {{ resequencer.sql_text('(?is)^(?=.*\\p{L})(' ~ id ~ '|(?!.*' ~ unpadded ~ '))') }}
{%- endmacro %}

{% macro timer_start(arrived_us, number, is_time, is_planned) -%}
    {#- SQL for when a row's timer starts. A time key after its own arrival waits for that time, so a wrong clock makes no row late. -#}
    {%- if is_planned or is_time == 'false' -%}{%- do return(arrived_us) -%}{%- endif -%}
    greatest({{ arrived_us }}, {{ number if is_time == 'true' else 'if(' ~ is_time ~ ', ' ~ number ~ ', null)' }})
{%- endmacro %}
