{% macro last_batch_before(since_us) -%}
    {#-
        SQL for the last batch that ran before any message now in flight was sent, or 0. A filter on it lets Spark skip older files.
        `since_us` is SQL over the `attempt` of such a message.
    -#}
    (
        select coalesce(max(case when compared.batch_us < compared.sent_us or compared.sent_us is null then compared.batch_number end), 0)
        from (
            select
                batch_number,
                batch_us,
                min(since_us) over () as sent_us
            from (
                select
                    batch.number as batch_number,
                    unix_micros(batch.clock) as batch_us,
                    min(case when disposition <> 'batch' and attempt.sent_us is not null then {{ since_us }} end) as since_us
                from {{ ref('resequencer__ledger') }}
                where disposition = 'batch' or (disposition in ('flight', 'course') and batch_group = {{ newest_batch_number() }})
                group by batch.number, batch.clock
            ) as times
        ) as compared
    )
{%- endmacro %}
