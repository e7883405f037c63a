{% macro as_utc_timestamp(expression, type='string') -%}
    {#-
        Converts text or a Spark type to a timestamp. A value without a zone is UTC, whatever the session's time zone is. docs/inputs.md
        lists the accepted forms. An ambiguous value, or one outside the years 1 to 9999, is null. Digits beyond microseconds are truncated.
    -#}
    {%- if type == 'timestamp' -%}
        case when {{ expression }} between timestamp_micros(-62135596800000000) and timestamp_micros(253402300799999999) then {{ expression }} end
    {%- elif type != 'string' -%}
        {{- as_utc_timestamp('cast(' ~ expression ~ ' as string)') -}}
    {%- else -%}
        {%- set usual = '[0-9]{4}-[0-9]{2}-[0-9]{2}[T ]([01][0-9]|2[0-3]):[0-9]{2}:[0-5][0-9]([.][0-9]+)?' -%}
        {#- A zone, or the end of the last day, could move the value outside the years 1 to 9999. -#}
        {%- set in_range = '(?!0000|(?:0001-?0?1-?0?1|9999-?12-?31)[T'
        ' -](?:24|23:?59:?60|[^/]*(?:/|[+-](?!00(?::?00)?\\\\s*$)[0-9:]+\\\\s*$)))' -%}
        {%- set extended,
            basic = '[0-9]{1,2}:[0-9]{1,2}(?::[0-9]{1,2}(?:[.,][0-9]+)?)?',
            '[0-9]{2}(?:[0-9]{2}(?:[0-9]{2}(?:[.,][0-9]+)?)?)?' -%}
        {%- set zone = '(?: ?(?:Z|UTC|GMT|UT)| ?(?:UTC|GMT|UT)?[+-][0-9]{1,2}(?::?[0-9]{2}(?::?[0-9]{2})?)?|'
        ' ?[A-Z][A-Z0-9_-]*+(?:/[A-Z0-9_+-]+){0,2})?' -%}
        {#-
            Java uses each of these abbreviations for several zones, and AM and PM are not zones. On the first and the last day, a named
            zone could move the value out of range.
        -#}
        {%- set refused = '(?!.*[0-9 ](?:ACT|ART|ECT|[ABCINPS]ST|[AP]M)\\\\b|(?:0001-?0?1-?0?1|9999-?12-?31)[T -].*[0-9'
        ' ](?!(?:Z|UTC?|GMT)\\\\b)[A-Z])' -%}
        {%- set forms = [
            '[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}', '(?:19|20|21)[0-9]{6}', '[0-9]{8}-[0-9]{2}:[0-9]{2}:[0-9]{2}(?:[.,][0-9]+)?' ~ zone,
            '(?:[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}|[0-9]{8})(?:T(?:' ~ extended ~ '|' ~ basic ~ ')| +' ~ extended ~ ')' ~ zone,
        ] -%}
        {%- set parts = "'^\\\\s*(\\\\d{4})-?(\\\\d\\\\d?)-?(\\\\d\\\\d?)(?:[Tt"
        " -]+(\\\\d\\\\d?):?(\\\\d\\\\d?)?:?(\\\\d\\\\d?)?(?:[.,](\\\\d+))?)? *(\\\\S*)\\\\s*$'" -%}
        {%- set found = parts_of(expression, parts, ['year', 'month', 'day', 'hour', 'minute', 'second', 'fraction', 'zone']) -%}
        case
            -- The most common formats need no rewriting.
            when {{ expression }} rlike '^{{ in_range }}{{ usual }}(Z|[+-][0-9]{2}:[0-9]{2})$' then try_cast({{ expression }} as timestamp)
            when {{ expression }} rlike '^{{ in_range }}{{ usual }}$' then try_cast(concat({{ expression }}, 'Z') as timestamp)
            when {{ expression }} rlike '(?i)^\\s*+{{ in_range }}{{ refused }}(?:{{ forms | join('|') }})\\s*$'
                then
                    try_cast({{ as_iso_text(found) }} as timestamp)
                    + case
                        when {{ found.hour }} = '24' then interval '1' hour
                        when {{ found.second }} = '60' then interval '1' second
                        else interval '0' second
                    end
            {{ when_time_is_written_out(expression) }}
        end
    {%- endif -%}
{%- endmacro %}
