{% macro late_ingests(batch) -%}
    {#-
        A query with one row per clock of an earlier run (clock_us). Messages whose `arrival_moment.ingest` is at least
        from_ingest were loaded after that run. A rebuild needs this to know which messages the run could not see.
    -#}
    select
        clock_us,
        min({{ next_ingest('number', 'arrivals_to') }}) as from_ingest
    from (
        select unix_micros(batch.previous_clock) as clock_us, batch.arrivals_from as arrivals_to, batch.number - 1 as number
        from {{ ledger_relation(for_rebuild=true) }}
        where disposition = 'batch' and batch.number < {{ batch.number }}
        union all
        select
            cast({{ batch.previous_clock_us | tojson }} as bigint),
            cast({{ batch.arrivals_from | tojson }} as bigint),
            {{ batch.number - 1 }}
    ) as batches
    group by clock_us
{%- endmacro %}
