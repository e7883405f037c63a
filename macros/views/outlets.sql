{% macro outlet_columns(of=none, of_ledger=true) -%}
    {#-
        The first columns of every outlet. `of` qualifies them if there are several relations. `of_ledger` is false if the source is an
        outlet.
    -#}
    {%- for column in [
        'ruleset', 'sequence_id', 'message_id', 'sequence_number', 'sort_key', 'arrived_at', 'is_last', 'message_type', 'properties',
        'body', 'batch_id'
    ] %}
        {{ public_sequence_number(of) if of_ledger and column == 'sequence_number'
            else (of ~ '.' if of else '') ~ column }}{{ ',' if not loop.last }}
    {%- endfor %}
{%- endmacro %}

{% macro with_contents(ledger, records=none) -%}
    {#-
        Ledger rows with the contents of their messages, as a relation. Without subscriptions, the ledger stores the contents. With
        subscriptions, they are stored once in resequencer__arrivals, and looked up by intake and place in `records`. That defaults to the
        model; hooks pass the relation, because they cannot ref() a model.
    -#}
    {%- if not has_subscriptions() -%}{{- return(ledger) -}}{%- endif -%}
    {%- set contents = ['properties', 'body', 'raw_record'] -%}
    {%- set relation -%}
        (
        select
            ledger.* except ({{ contents | join(', ') }}),
            {%- for column in contents %}
            coalesce(ledger.{{ column }}, records.{{ column }}) as {{ column }}{{ ',' if not loop.last }}
            {%- endfor %}
        from {{ ledger }} as ledger
        left join {{ records or ref('int_resequencer__forwarded') }} as records
            on
                ledger.intake = records.intake
                and ledger.place = records.place
                and ledger.disposition in ('released', 'bypass', 'failure', 'nohit', 'pending')
        ) as in_full
    {%- endset -%}
    {%- do return(relation) -%}
{%- endmacro %}

{% macro decided_messages(ledger) -%}
    {#- A query of the ledger's messages with their verdicts, including those held by the newest batch. Callers append conditions. -#}
    select * from {{ ledger }}
    where
        (
            disposition in ('released', 'bypass', 'failure', 'nohit')
            or disposition = 'pending' and batch_group = (select newest.batch.number from {{ ledger }} as newest where newest.disposition = 'current')
        )
{%- endmacro %}
