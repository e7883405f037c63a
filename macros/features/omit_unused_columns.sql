{% macro omit_unused_columns() -%}
    {#-
        Keeps the columns of unused features out of the ledger's new files: they are half of its fields. Delta reads them as null.
        A new table needs a commit of its own for that, which only a large batch is worth.
    -#}
    {%- if execute and has_session() -%}
        {%- set unused = [] if feature_in_use('delivery_tracking') else ['attempt', 'input'] -%}
        {%- do unused.extend([] if feature_in_use('ranked_keys') else ['key_value', 'last_key_value']) -%}
        {%- if load_relation(this) is not none or graph.get('_resequencer_row_count', 0) >= settings().compile_from -%}
            {%- do adapter.omit_columns(unused) -%}
        {%- endif -%}
    {%- endif -%}
{%- endmacro %}
