{% macro when_time_is_written_out(text) -%}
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
    {%- set texts = namespace(date='concat(' ~ text ~ ', ' ~ sql_text(months) ~ ')') -%}
    {%- for pattern, replacement in date_steps -%}
        {%- set texts.date = 'regexp_replace(' ~ texts.date ~ ', ' ~ sql_text('(?i)' ~ pattern) ~ ', ' ~ sql_text(replacement) ~ ')' -%}
    {%- endfor -%}
    {%- set texts.time = texts.date -%}
    {%- for pattern, replacement in time_steps -%}
        {%- set texts.time = 'regexp_replace(' ~ texts.time ~ ', ' ~ sql_text('(?i)' ~ pattern) ~ ', ' ~ sql_text(replacement) ~ ')' -%}
    {%- endfor -%}
    {%- set zone = '[+-]\\d\\d:?\\d\\d|(?!ACT|ART|ECT|[ABCINPS]ST)[A-Z][\\w/+-]*' -%}
    {%- set whole = '^(?!000[01]|9999)\\d{4}-\\d\\d?-\\d\\d? \\d\\d?:\\d\\d:\\d\\d[.]\\d+ (?:' ~ zone ~ ')$' -%}
    {%- set weekday = 'initcap(regexp_extract(' ~ text ~ ', ' ~ sql_text('(?i)^\\s*(mon|tue|wed|thu|fri|sat|sun)') ~ ', 1))' -%}
    when
        {{ text }} rlike '^[^#]{8,100}$'
        and {{ weekday }} in ('', dayname(try_cast(regexp_extract({{ texts.date }}, '^[0-9-]+', 0) as date)))
        then try_cast(regexp_extract({{ texts.time }}, {{ sql_text(whole) }}, 0) as timestamp)
{%- endmacro %}
