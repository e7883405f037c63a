{#-
    How the value of an argument becomes a number, a time or a load. Each macro takes SQL and its type, or none if that is not known.
    A conversion is a table of {pattern of types: SQL}. Its last entry works for any type, so it also serves an unknown one.
    An invalid value gives null, with ANSI mode on or off.
-#}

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

{% macro microseconds_of_time(sql, type=none) -%}
    {#- A timestamp, a date or ISO 8601 text in microseconds since 1970. A time without a zone is UTC. -#}
    {%- set valid_years = "between '0001-01-01 00:00:00Z' and '9999-12-31 23:59:59.999999Z'" -%}
    {%- set of_any -%}
        case
            when typeof({{ sql }}) <> 'timestamp' then {{ resequencer._microseconds_of_text('string(' ~ sql ~ ')') | indent(4) }}
            when try_cast({{ sql }} as timestamp) {{ valid_years }} then unix_micros(try_cast({{ sql }} as timestamp))
        end
    {%- endset -%}
    {%- do return(resequencer._conversion(type, {
        'timestamp': 'if(' ~ resequencer.operand(sql) ~ ' ' ~ valid_years ~ ', unix_micros(' ~ sql ~ '), null)',
        'string|date|timestamp_ntz': resequencer._microseconds_of_text(resequencer._text_of(sql, type)),
        '.*': of_any,
    })) -%}
{%- endmacro %}

{% macro sort_number(sql, type=none) -%}
    {#- A time or a whole number as a bigint. The highest bigint is invalid, because a window looks for the keys above each key. -#}
    {%- set whole, time = resequencer.exact_bigint(sql, type), resequencer.microseconds_of_time(sql, type) -%}
    {%- do return(resequencer._conversion(type, {
        'timestamp|timestamp_ntz|date': time,
        '(tiny|small)?int': whole,
        'bigint|decimal.*|float|double': 'nullif(' ~ whole ~ ', 9223372036854775807)',
        '.*': 'coalesce(nullif(' ~ whole ~ ', 9223372036854775807), ' ~ time ~ ')',
    })) -%}
{%- endmacro %}

{% macro load_number(sql, type=none) -%}
    {#-
        A load as a bigint. A time counts microseconds since 1970. Text with a number of up to 12 digits counts millionths,
        which keeps the fraction of epoch seconds.
    -#}
    {%- set text = resequencer._text_of(sql, type) -%}
    {%- set of_text -%}
        coalesce(
            bigint(try_cast({{ text }} as decimal(18, 6)) * 1000000),
            try_cast(try_cast({{ text }} as decimal(19, 0)) as bigint),
            {{ resequencer._microseconds_of_text(text) | indent(4) }}
        )
    {%- endset -%}
    {%- set without_zone = 'unix_micros(timestamp(string(cast(' ~ text ~ " as timestamp_ntz)) || 'Z'))" -%}
    {%- set of_any -%}
        case
            when typeof({{ sql }}) = 'timestamp' then unix_micros(try_cast({{ sql }} as timestamp))
            when typeof({{ sql }}) in ('date', 'timestamp_ntz') then {{ without_zone }}
            when typeof({{ sql }}) rlike '^({{ resequencer.whole_number_types() }})$' then try_cast({{ text }} as bigint)
            when startswith(typeof({{ sql }}), 'string') then {{ of_text | indent(4) }}
            else raise_error('The argument loaded_at must be a time, a whole number or text. Fix: cast it from ' || typeof({{ sql }}))
        end
    {%- endset -%}
    {%- do return(resequencer._conversion(type, {
        'timestamp': 'unix_micros(' ~ sql ~ ')',
        'date|timestamp_ntz': without_zone,
        resequencer.whole_number_types(): resequencer.exact_bigint(sql, type),
        'string': of_text,
        '.*': of_any,
    })) -%}
{%- endmacro %}

{% macro exact_boolean(sql, type=none) -%}
    {%- do return(resequencer._conversion(type, {
        'boolean': resequencer.operand(sql),
        '.*': 'try_cast(' ~ resequencer._text_of(sql, type) ~ ' as boolean)',
    })) -%}
{%- endmacro %}

{% macro is_empty(sql, type=none) -%}
    {%- do return(resequencer._conversion(type, {
        '\\w*int|decimal.*|float|double|boolean|date|timestamp\\w*': resequencer.operand(sql) ~ ' is null',
        '.*': 'coalesce(' ~ resequencer._text_of(sql, type) ~ ", '') = ''",
    })) -%}
{%- endmacro %}

{% macro always_fits_bigint(type) -%}
    {%- do return(type in ['tinyint', 'smallint', 'int', 'bigint']) -%}
{%- endmacro %}

{% macro is_ordered_exactly(type) -%}
    {#- Whether Spark can sort and hash the type, and tells all of its values apart. Other types must become text first. -#}
    {%- do return(not modules.re.search('map<| collate | more field|(^|[<:,])(variant|interval|geo\\w+|udt|vector|matrix)\\b', type)) -%}
{%- endmacro %}

{% macro whole_number_types() -%}
    (tiny|small|big)?int|decimal[(][0-9]+,0[)]
{%- endmacro %}

{% macro operand(sql) -%}
    {#- The SQL in parentheses, unless it is a name or a plain call. -#}
    {%- do return(sql if modules.re.fullmatch('[\\w.]+|`[^`]+`|\\w+[(][\\w.]*[)]', sql | string) else '(' ~ sql ~ ')') -%}
{%- endmacro %}

{% macro _conversion(type, conversions) -%}
    {%- for pattern, sql in conversions.items() -%}
        {%- if modules.re.fullmatch('(?s)' ~ pattern, resequencer._plain_text_type(type)) -%}{%- do return(sql) -%}{%- endif -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro _plain_text_type(type) -%}
    {%- do return(modules.re.sub('^(var)?char[(][0-9]+[)]$', 'string', type or '')) -%}
{%- endmacro %}

{% macro _text_of(sql, type) -%}
    {%- do return(resequencer.operand(sql) if resequencer._plain_text_type(type) == 'string' else 'string(' ~ sql ~ ')') -%}
{%- endmacro %}

{% macro _microseconds_of_text(sql) -%}
    {#- Spark needs seconds before a zone. Some abbreviations stand for several zones. -#}
    {%- set text = 'trim(' ~ sql ~ ')' -%}
        unix_micros(case
            when {{ text }} rlike '^[0-9]{4}(-[0-9]+){2}([T ][0-9:.]+)?$'
                then try_cast(string(try_cast({{ text }} as timestamp_ntz)) || 'Z' as timestamp)
            when {{ text }} rlike '^[0-9]{4}(-[0-9]+){2}[T ](?!.*[0-9 ](ACT|ART|ECT|[ABCINPS]ST)$)'
                then try_cast(regexp_replace({{ text }}, '[T ][0-9]+:[0-9]{2}(?!:)', '$0:00') as timestamp)
        end)
{%- endmacro %}
