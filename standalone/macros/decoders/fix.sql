{% macro fix(tag, message='_raw') -%}
    {#- Only tag 8 follows no SOH. A log may have a time before it. -#}
    {%- do resequencer.check_argument(modules.re.fullmatch('[1-9][0-9]*', tag | string), 'tag', tag, 'a number, as in fix(34)') -%}
    {%- set start = '(?:^|[^0-9])' if tag | string == '8' else '\\x01' -%}
    nullif(regexp_extract({{ message }}, {{ resequencer.sql_text(start ~ tag ~ '=([^\\x01]*)') }}, 1), '')
{%- endmacro %}
