{% macro hl7_segments(message) -%}
    {#-
        The segments of an HL7 message, an array of texts, as SQL. By the standard they end with a carriage return, in files often with a
        line feed or both. What MLLP puts around a message (a vertical tab, a file separator) is no part of it. If the first segment ends
        with a carriage return alone, a line feed is text, except at the end or before what looks like a segment.
    -#}
    {%- set text = 'regexp_replace(' ~ message ~ ', ' ~ sql_text('\\A[\\s\\x0b\\ufeff]++') ~ ", '')" -%}
    {%- set line_feed = 'if(_m rlike ' ~ sql_text('^[^\\r\\n]*+\\r(?!\\n)') ~ ', '
        ~ sql_text('{1,9}(?=[\\r\\x1c]|\\z|[A-Z][A-Z\\d]{2}\\|)') ~ ", '')" -%}
    {%- do return(with_value('_m', text, 'split(_m, ' ~ sql_text('\\r\\n?|\\x1c|\\n') ~ ' || ' ~ line_feed ~ ')')) -%}
{%- endmacro %}
