{% macro without_typed_blanks(group) -%}
    {#-
        SQL for the name of a message's sequence. In a CSV file, blanks around it would begin a second sequence, so they are dropped.
        A stored sequence keeps its blanks. A lake with over a thousand of those pads its names on purpose, and keeps all blanks.
    -#}
    {%- if settings().arrivals_relation is not none or settings().landing.format != 'csv' -%}{%- do return(group) -%}{%- endif -%}
    {%- set padded = cached('padded sequences', _padded_sequences) -%}
    {%- if padded | length > 1000 -%}{%- do return(group) -%}{%- endif -%}
    {%- do return('if(' ~ group ~ ' in ' ~ sql_texts(padded) ~ ', ' ~ group ~ ', ' ~ _trimmed(group) ~ ')' if padded else _trimmed(group)) -%}
{%- endmacro %}

{% macro _padded_sequences() -%}
    {%- set ledger = model_relation('resequencer__ledger') if execute else none -%}
    {%- set last = previous_batch(ledger) -%}
    {%- if last is none -%}{%- do return([]) -%}{%- endif -%}
    {%- set query -%}
        select distinct sequence_id from {{ ledger }}
        where (disposition = 'closed' or (disposition = 'head' and batch_group = {{ last.number }}))
            and sequence_id <> {{ _trimmed('sequence_id') }}
        order by 1 limit 1001
    {%- endset -%}
    {%- do return(all_rows(query) | map(attribute='sequence_id') | list) -%}
{%- endmacro %}

{% macro _trimmed(text) -%}
    {%- do return("btrim(" ~ text ~ ", ' \\t\\u00a0')") -%}
{%- endmacro %}
