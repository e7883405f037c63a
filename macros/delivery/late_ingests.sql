{% macro late_ingests(batch) -%}
    {#-
        A query with one row per clock of an earlier run (clock_us). Messages whose `arrival_moment.ingest` is at least from_ingest were
        loaded after that run. A rebuild needs this to know which messages the run could not see.
    -#}
    select
        clock_us,
        {% if has_subscriptions() -%}
        -- The MessageBox numbers late events from 2 upwards (macro entered_as).
        2L as from_ingest
        {%- elif settings().arrivals_relation is none -%}
        min(coalesce(shiftright(arrivals_from, 24) + 1, 0)) as from_ingest
        {%- else -%}
        min(number) as from_ingest
        {%- endif %}
    from (
        select unix_micros(batch.previous_clock) as clock_us, batch.arrivals_from, batch.number
        from {{ ledger_relation(for_rebuild=true) }}
        where disposition = 'batch' and batch.number < {{ batch.number }}
        union all
        select
            cast({{ batch.previous_clock_us | tojson }} as bigint),
            cast({{ batch.arrivals_from | tojson }} as bigint),
            {{ batch.number }}
    ) as batches
    group by clock_us
{%- endmacro %}
