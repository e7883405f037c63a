{% macro lateral_subquery(query) -%}
    {#-
        The query as a relation. Spark gives up after 100 passes of its analyzer. Each nested select takes about two, and in Spark 3.5
        each nested function takes one. A lateral subquery has its own count.
    -#}
    (select apart.* from values (1) as one_row, lateral ({{ query }}) as apart)
{%- endmacro %}

{% macro fitted_into_view(query) -%}
    {#- Spark's default metastore stores 32,700 characters of a view. A long query loses its comments, blanks and backquotes. -#}
    {%- if query | length < 30000 or config.get('materialized') in ['table', 'incremental'] -%}{%- do return(query) -%}{%- endif -%}
    {%- set kept = ["\\b[rR]'[^']*'", "'(?:[^'\\\\]|\\\\.)*'", '"(?:[^"\\\\]|\\\\.)*"', '`[^`]*`', '/[*].*?[*]/'] | join('|') -%}
    {%- set plain_name = '(?<=[ (.])`(?!(?i:current_|session_))((?:[A-Za-z]+_|_)[A-Za-z0-9_]*)`(?=[\\s,)])' -%}
    {%- set blanks = '(?<=[]\\s(),=>|])\\s+|\\s+(?=[()=<|]|->)' -%}
    {%- set without_comments = modules.re.sub('(?s)(' ~ kept ~ ')|--[^\\n]*', '\\1', query) -%}
    {%- do return(modules.re.sub('(?s)' ~ plain_name ~ '|(' ~ kept ~ ')|' ~ blanks, '\\1\\2', without_comments)) -%}
{%- endmacro %}
