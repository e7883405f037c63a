{% macro microseconds_of_time(sql, type=none) -%}
    {#- A timestamp, a date or a time as text in microseconds since 1970. A time without a zone is UTC. -#}
    {%- if type == 'timestamp' -%}
        {%- do return('if(' ~ resequencer.operand(sql) ~ ' ' ~ resequencer._in_valid_years() ~ ', unix_micros(' ~ sql ~ '), null)') -%}
    {%- elif type in ['date', 'timestamp_ntz'] -%}
        {%- set is_valid = 'year(' ~ sql ~ ') between 1 and 9999' -%}
        {%- do return('if(' ~ is_valid ~ ', ' ~ resequencer.microseconds_without_zone('string(' ~ sql ~ ')') ~ ', null)') -%}
    {%- endif -%}

    {%- set of_text = 'unix_micros(' ~ resequencer.parse_time(resequencer.text_of(sql, type)) ~ ')' -%}
    {%- if type -%}{%- do return(of_text) -%}{%- endif -%}
        case
            when typeof({{ sql }}) <> 'timestamp' then {{ of_text | indent(4) }}
            when try_cast({{ sql }} as timestamp) {{ resequencer._in_valid_years() }} then unix_micros(try_cast({{ sql }} as timestamp))
        end
{%- endmacro %}

{% macro microseconds_without_zone(text) -%}
    {#- The text of a date or a timestamp_ntz, read as UTC. -#}
    unix_micros(try_cast(string(try_cast({{ text }} as timestamp_ntz)) || 'Z' as timestamp))
{%- endmacro %}

{% macro as_utc_timestamp(expression, type='string') -%}
    {#- Converts text or a Spark type to a timestamp. A value outside the years 1 to 9999 is null. -#}
    {%- if type == 'timestamp' -%}
        case when {{ expression }} {{ resequencer._in_valid_years() }} then {{ expression }} end
    {%- else -%}
        {{- resequencer.parse_time(expression if type == 'string' else 'cast(' ~ expression ~ ' as string)') -}}
    {%- endif -%}
{%- endmacro %}

{% macro _in_valid_years() -%}
    between timestamp_micros(-62135596800000000) and timestamp_micros(253402300799999999)
{%- endmacro %}

{% macro parse_time(text) -%}
    {{- return(adapter.dispatch('parse_time', 'resequencer')(text)) -}}
{%- endmacro %}

{% macro default__parse_time(text) -%}
    {#-
        Converts text to a timestamp. A value without a zone is UTC, whatever the session's time zone is. docs/reference/values.md lists the
        accepted forms. An ambiguous value, or one outside the years 1 to 9999, is null. Digits beyond microseconds are truncated.
    -#}
    {%- set usual = '[0-9]{4}-[0-9]{2}-[0-9]{2}[T ]([01][0-9]|2[0-3]):[0-9]{2}:[0-5][0-9]([.][0-9]+)?' -%}
    {#- A zone, or the end of the last day, could move the value outside the years 1 to 9999. -#}
    {%- set in_range = '(?!0000|(?:0001-?0?1-?0?1|9999-?12-?31)[T'
    ' -](?:24|23:?59:?60|[^/]*(?:/|[+-](?!00(?::?00)?\\s*$)[0-9:]+\\s*$)))' -%}
    {%- set extended,
        basic = '[0-9]{1,2}:[0-9]{1,2}(?::[0-9]{1,2}(?:[.,][0-9]+)?)?',
        '[0-9]{2}(?:[0-9]{2}(?:[0-9]{2}(?:[.,][0-9]+)?)?)?' -%}
    {%- set zone = '(?: ?(?:Z|UTC|GMT|UT)| ?(?:UTC|GMT|UT)?[+-][0-9]{1,2}(?::?[0-9]{2}(?::?[0-9]{2})?)?|'
    ' ?[A-Z][A-Z0-9_-]*+(?:/[A-Z0-9_+-]+){0,2})?' -%}
    {#-
        Java uses each of these abbreviations for several zones, and AM and PM are not zones. On the first and the last day, a named
        zone could move the value out of range.
    -#}
    {%- set refused = '(?!.*[0-9 ](?:ACT|ART|ECT|[ABCINPS]ST|[AP]M)\\b|(?:0001-?0?1-?0?1|9999-?12-?31)[T -].*[0-9'
    ' ](?!(?:Z|UTC?|GMT)\\b)[A-Z])' -%}
    {%- set forms = [
        '[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}(?: [0-9]{2})?', '(?:19|20|21)[0-9]{6}',
        '[0-9]{8}-[0-9]{2}:[0-9]{2}:[0-9]{2}(?:[.,][0-9]+)?' ~ zone,
        '(?:[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}|[0-9]{8})(?:T(?:' ~ extended ~ '|' ~ basic ~ ')| +' ~ extended ~ ')' ~ zone,
        '(?:19|20)[0-9]{10}(?:[0-9]{2}(?:[.][0-9]+)?)?(?:[+-][0-9]{4})?',
    ] -%}
    {%- set parts = resequencer.sql_text(
        '^\\s*(\\d{4})-?(\\d\\d?)-?(\\d\\d?)(?:[Tt -]*(\\d\\d?):?(\\d\\d?)?:?(\\d\\d?)?(?:[.,](\\d+))?)? *(\\S*)\\s*$'
    ) -%}
    {%- set found = resequencer._regex_groups(text, parts, ['year', 'month', 'day', 'hour', 'minute', 'second', 'fraction', 'zone']) -%}
    case
        -- The most common formats need no rewriting.
        when {{ text }} rlike {{ resequencer.sql_text('^' ~ in_range ~ usual ~ '(Z|[+-][0-9]{2}:[0-9]{2})$') }}
            then try_cast({{ text }} as timestamp)
        when {{ text }} rlike {{ resequencer.sql_text('^' ~ in_range ~ usual ~ '$') }}
            then try_cast(concat({{ text }}, 'Z') as timestamp)
        when {{ text }} rlike {{ resequencer.sql_text('(?i)^\\s*+' ~ in_range ~ refused ~ '(?:' ~ forms | join('|') ~ ')\\s*$') }}
            then
                try_cast({{ resequencer._iso_8601_text(found) }} as timestamp)
                + case
                    when {{ found.hour }} = '24' then interval '1' hour
                    when {{ found.second }} = '60' then interval '1' second
                    else interval '0' second
                end
        {{ resequencer._written_time_branch(text) }}
    end
{%- endmacro %}

{% macro _iso_8601_text(found) -%}
    {#-
        Builds an ISO 8601 text with a zone from SQL for year, month, day, hour, minute, second, fraction and zone. A missing part is zero,
        and a missing zone is UTC. 24:00 and a leap second become the preceding hour and second, so the caller must add one.
    -#}
    {%- set is_utc = found.zone ~ " rlike '^(?i:z|utc|gmt|ut|[+-]00(:?00)?)?$'" -%}
    concat(
        {{ found.year }}, '-', {{ found.month }}, '-', {{ found.day }},
        'T',
        case
            when
                {{ found.hour }} = '24' and {{ found.minute }} in ('', '00') and {{ found.second }} in ('', '00')
                and {{ found.fraction }} rlike '^0*$' and {{ found.zone }} rlike '^(?i:z|utc?|gmt)?([+-].*)?$'
                then '23'
            else lpad({{ found.hour }}, 2, '0')
        end,
        ':', lpad({{ found.minute }}, 2, '0'),
        ':',
        case
            when {{ found.second }} = '60' and {{ found.minute }} = '59' and {{ found.hour }} = '23' and {{ is_utc }} then '59'
            else lpad({{ found.second }}, 2, '0')
        end,
        '.', rpad({{ found.fraction }}, 9, '0'),
        case when {{ is_utc }} then 'Z' else concat(' ', {{ found.zone }}) end
    )
{%- endmacro %}

{% macro _written_time_branch(text) -%}
    {#-
        The arm of a `case` that reads times as people and programs write them: with slashes, month names, AM and PM, or a note after the
        zone. Each step rewrites the text towards ISO 8601. A step looks a month or an hour up in a table that is appended to the text
        after a #. A wrong day of the week makes the time null.
    -#}
    {%- set month = '(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(?:uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?[.]?' -%}
    {%- set day = '(\\d\\d?)(?:st|nd|rd|th|[.])?' -%}
    {%- set months = '#jan1feb2mar3apr4may5jun6jul7aug8sep9oct10nov11dec12' -%}
    {%- set hours = '#,12a0,12p12' ~ ',1a1,2a2,3a3,4a4,5a5,6a6,7a7,8a8,9a9,10a10,11a11'
        ~ ',1p13,2p14,3p15,4p16,5p17,6p18,7p19,8p20,9p21,10p22,11p23' -%}
    {%- set date_steps = [
        ('^\\s*(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? *)?|\\s+(?=#)', ''),
        ('^([a-z.]+) +(\\d\\d?) (\\d+:.*) (\\d{4})#', '$1 $2 $4 $3#'),
        ('^([a-z.]+) +' ~ day ~ ',? ', '$2 $1 '),
        ('^' ~ day ~ '[ /-]' ~ month ~ ',?[ /-](\\d{4})(.*)#.*\\2(\\d+).*', '$3-$5-$1$4'),
        ('^(\\d{4})([/.])(\\d\\d?)\\2', '$1-$3-'),
    ] -%}
    {%- set time_steps = [
        ('^([\\d-]+)(?:,? +(?:at )?|[t:])(?=\\d)', '$1 '),
        ('^([^#]*).*', '$1' ~ hours),
        (' 0?(\\d+)(:[\\d:.,]+)[ \u202f]?([ap])[.]?m[.]?(.*?)#.*,\\1\\3(\\d+).*', ' $5$2$4'),
        ('\\]?#.*', ''),
        ('(:\\d.*?(?:[+-]\\d\\d:?\\d\\d|(?<=\\d)z))(?:\\[.*| [a-z(+-].*)', '$1'),
        ('\\[', ' '),
        ('^[\\d-]+$', '$0 0:00'),
        ('^\\S+ \\d+:\\d\\d(?![:\\d.,])', '$0:00'),
        ('^(\\S+ [\\d:]+)(?:[.,](\\d+))? *(?:(?:z|utc|gmt|ut)(?![a-z]))?', '$1.$2\\0 Z'),
        (' Z(?=.)', ' '),
    ] -%}
    {%- set with_date = resequencer._rewritten('concat(' ~ text ~ ', ' ~ resequencer.sql_text(months) ~ ')', date_steps) -%}
    {%- set with_time = resequencer._rewritten(with_date, time_steps) -%}
    {%- set zone = '[+-]\\d\\d:?\\d\\d|(?!ACT|ART|ECT|[ABCINPS]ST)[A-Z][\\w/+-]*' -%}
    {%- set whole = '^(?!000[01]|9999)\\d{4}-\\d\\d?-\\d\\d? \\d\\d?:\\d\\d:\\d\\d[.]\\d+ (?:' ~ zone ~ ')$' -%}
    {%- set weekdays = resequencer.sql_text('(?i)^\\s*(mon|tue|wed|thu|fri|sat|sun)') -%}
    {%- set weekday = 'initcap(regexp_extract(' ~ text ~ ', ' ~ weekdays ~ ', 1))' -%}
    when
        {{ text }} rlike '^[^#]{8,100}$'
        and {{ weekday }} in ('', date_format(try_cast(regexp_extract({{ with_date }}, '^[0-9-]+', 0) as date), 'E'))
        then try_cast(regexp_extract({{ with_time }}, {{ resequencer.sql_text(whole) }}, 0) as timestamp)
{%- endmacro %}

{% macro _rewritten(text, steps) -%}
    {#- SQL for a text after each step's pattern has been replaced, whatever its case. -#}
    {{ 'regexp_replace(' * steps | length }}{{ text }}
    {%- for pattern, replacement in steps -%}
        , {{ resequencer.sql_text('(?i)' ~ pattern) }}, {{ resequencer.sql_text(replacement) }})
    {%- endfor -%}
{%- endmacro %}

{% macro _regex_groups(text, pattern, names) -%}
    {#- The groups that a pattern captures in a text: {name: SQL}, in the order of the names. An unmatched group is an empty string. -#}
    {%- set parts = {} -%}
    {%- for name in names -%}
        {%- do parts.update({name: 'regexp_extract(' ~ text ~ ', ' ~ pattern ~ ', ' ~ loop.index ~ ')'}) -%}
    {%- endfor -%}
    {%- do return(parts) -%}
{%- endmacro %}
