{% macro next_numbers(messages, counted, by, order_by, number='sequence_number') -%}
    {#-
        A query that gives messages the next numbers of their sequences, in the order of `order_by`. Each sequence continues from its
        highest number in `counted`, or starts at 1. Numbers have no gaps and no duplicates if the result is written in one commit.
        `counted` holds the messages that are already numbered. `by` is the column that identifies a sequence. `order_by` should be unique
        within a sequence.
    -#}
    select
        {{ messages }}.*,
        coalesce(newest.number, 0) + row_number() over (partition by {{ messages }}.{{ by }} order by {{ order_by }}) as {{ number }}
    from {{ messages }}
    left join (
        select
            {{ by }} as counted_by,
            max({{ number }}) as number
        from {{ counted }}
        group by {{ by }}
    ) as newest
        on {{ messages }}.{{ by }} <=> newest.counted_by
{%- endmacro %}

{% macro next_counting_run(relation) -%}
    {#- The number of this run for a table of numbered messages: its highest counting_run plus 1. -#}
    {%- if relation is none or not execute -%}
        {%- do return(1) -%}
    {%- endif -%}
    {%- do return(run_query('select cast(coalesce(max(counting_run), 0) + 1 as string) from ' ~ relation).rows[0][0] | int) -%}
{%- endmacro %}

{% macro counted_columns(relation) -%}
    {#- The columns that a table of numbered messages has copied from its input, as a select list. -#}
    {%- set names = types_of_columns(relation) | reject('in', ['sequence_number', 'counting_run']) | list -%}
    {%- do return(named_columns(names).values() | join(', ')) -%}
{%- endmacro %}
