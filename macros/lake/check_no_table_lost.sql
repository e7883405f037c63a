{% macro check_no_table_lost(ledger, last) -%}
    {#-
        Stops the run if the ledger has read from a table that is in neither the catalog nor the warehouse. A new table would count its
        ingests or batches from 1, and the ledger would skip them as already read. A full refresh builds the MessageBox again.
    -#}
    {%- for name, read_to in {
        'resequencer__arrivals': last.arrivals_to,
        'resequencer__inputs': last.inputs_to,
        'resequencer__messagebox': none if flags.FULL_REFRESH else last.routed_to,
    }.items() -%}
        {%- if read_to is not none and 'model.resequencer.' ~ name in graph.nodes and model_relation(name) is none -%}
            {%- do setting_error(
                'The catalog', 'does not list ' ~ name ~ ', and the warehouse has no such table, but ' ~ ledger ~ ' has read from it',
                'restore that table. To start again without it, drop the ledger and delete its folder. Nothing has been written'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}
