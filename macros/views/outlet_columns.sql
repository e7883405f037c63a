{% macro outlet_columns(of=none, of_ledger=true) -%}
    {#-
        The columns every outlet begins with; `of`: the relation they are taken of, where there are several. `of_ledger`: false if that is
        an outlet.
    -#}
    {%- for column in [
        'ruleset', 'sequence_id', 'message_id', 'sequence_number', 'sort_key', 'arrived_at', 'is_last', 'message_type', 'properties',
        'body', 'batch_id'
    ] %}
        {{ published_number(of) if of_ledger and column == 'sequence_number' else (of ~ '.' if of else '') ~ column }}{{ ',' if not loop.last }}
    {%- endfor %}
{%- endmacro %}
