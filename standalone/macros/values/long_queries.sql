{% macro lateral_subquery(query) -%}
    {#-
        The query as a relation. Spark gives up after 100 passes of its analyzer. Each nested select takes about two, and in Spark 3.5
        each nested function takes one. A lateral subquery has its own count.
        The query must define no CTE. Spark 4.1 can then confuse the outer CTEs that it reads (SPARK-56921), mostly in a new process.
    -#}
    (select apart.* from values (1) as one_row, lateral ({{ query }}) as apart)
{%- endmacro %}

{% macro lateral_before_spark_4(query) -%}
    {#- Spark optimizes a lateral subquery once more than the query around it. Spark 4 needs fewer passes, so it is spared some. -#}
    {%- set is_written_now = resequencer.is_building() and config.get('materialized') in ['table', 'incremental'] -%}
    {%- if is_written_now and not run_query('select version()').rows[0][0].startswith('3.') -%}
        ({{ query }})
    {%- else -%}
        {{ resequencer.lateral_subquery(query) }}
    {%- endif -%}
{%- endmacro %}

{% macro fitted_into_view(query, text_of_user) -%}
    {#- Spark's default metastore stores 32,700 characters of a view. So a long query is written as tightly as Spark allows. -#}
    {%- if query | length < 30000 or config.get('materialized') in ['table', 'incremental'] -%}{%- do return(query) -%}{%- endif -%}
    {%- set quoted = ["\\b[rR]'[^']*'", "'(?:[^'\\\\]|\\\\.)*'", '"(?:[^"\\\\]|\\\\.)*"', '`[^`]*`', '/[*].*?[*]/'] | join('|') -%}
    {%- set texts = [modules.re.sub('(?s)(' ~ quoted ~ ')|--[^\\n]*', '\\1', query)] -%}

    {#- The most frequent internal names get short ones, unless they may also mean something of the user's. -#}
    {%- for name in [
        'payload', 'in_order', 'sort_key', 'next_sort_key', 'clears', 'row_key', 'bucket', 'truncates', 'ended_by', 'last_bucket',
        '_dbz_unchanged', '_dbz_table', '_dbz_log', '_sent', '_fields', '_payload', '_numbers', '_instants',
    ] if name not in text_of_user | lower and '`' ~ name ~ '`' not in query -%}
        {%- set short = '_' ~ 'abcdefghijklmnopqrstuvwxyz'[loop.index0] -%}
        {%- if not modules.re.search('(?i)\\b' ~ short ~ '\\b', query) -%}
            {%- do texts.append(resequencer._with_other_name(texts[-1], name, short, quoted)) -%}
        {%- endif -%}
    {%- endfor -%}

    {%- set plain_name = '(?<=[ (.])`(?!(?i:current_|session_))((?:[A-Za-z]+_|_)[A-Za-z0-9_]*)`(?=[\\s,)])' -%}
    {%- set needless_as = '(?<=[)]) as (?=`|_|(?!timestamp_)[a-z]+_)' -%}
    {%- set blanks = '(?<=[]\\s(),=>|])\\s+|\\s+(?=[()=<|]|->)' -%}
    {%- do return(modules.re.sub('(?s)' ~ plain_name ~ '|(' ~ quoted ~ ')|' ~ needless_as ~ '|' ~ blanks, '\\1\\2', texts[-1])) -%}
{%- endmacro %}

{% macro _with_other_name(query, name, other, quoted) -%}
    {#- Splitting leaves the quoted parts at the odd places. -#}
    {%- for part in modules.re.split('(?s)(' ~ quoted ~ ')', query) -%}
        {%- if loop.index0 is odd %}{{ part }}{% else %}{{ modules.re.sub('\\b' ~ name ~ '\\b', other, part) }}{% endif -%}
    {%- endfor -%}
{%- endmacro %}
