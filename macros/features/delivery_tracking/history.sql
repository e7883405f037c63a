{% macro assigned_outcomes() -%}
    {#-
        A query of the messages that earlier runs gave their outcomes to, for a rebuild. One row per distinct outcome.
        `targets` has an item for each such input. Its intake and place are the message's, or null if the input was rejected.
    -#}
    select
        {{ outcome_identity('input') }} as identity,
        collect_list(struct(input_intake, input_place, attempt.intake, attempt.place)) as targets
    from (
        select attempt from {{ ledger_relation(for_rebuild=true) }}
        where
            disposition in ('attempt', 'rejected')
            or (disposition in ('flight', 'course') and batch_group = {{ current_batch().number - 1 }})
    ) as facts
        lateral view inline(coalesce(
            transform(attempt.course.waiting, one -> struct(one.input as input, one.intake as input_intake, one.place as input_place)),
            array(struct(attempt.input, attempt.input_intake, attempt.input_place))
        )) inputs as input, input_intake, input_place
    group by all
{%- endmacro %}

{% macro has_assigned_outcomes() -%}
    {#- Whether this run rebuilds a ledger whose outcomes it can read. A rebuild also replaces ledgers with other columns. -#}
    {%- if not execute or model.resource_type == 'unit_test' or not current_batch().is_rebuild -%}{%- do return(false) -%}{%- endif -%}
    {%- set columns = run_query('describe query select * from ' ~ ledger_relation(for_rebuild=true)).rows -%}
    {%- set types = columns | selectattr(0, 'eq', 'attempt') | map(attribute=1) | list -%}
    {%- do return(types == [row_type('attempt') | replace(' ', '') | replace('`', '')]) -%}
{%- endmacro %}

{% macro outcome_identity(input) -%}
    {#- The fields that an outcome shares with its duplicates. -#}
    struct({{ input }}.message_id, {{ input }}.ruleset, {{ input }}.sequence_id, {{ input }}.outcome, {{ input }}.`at`, {{ input }}.attempt)
{%- endmacro %}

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

{% macro next_ingest(number, arrivals_to) -%}
    {#- SQL for the lowest `arrival_moment.ingest` of the messages that land after a batch, but count as arriving at its clock. -#}
    {%- if has_subscriptions() -%}
        {#- The MessageBox numbers late events from 2 upwards (macro queue_entry_order). -#}
        2L
    {%- elif settings().arrivals_relation is none -%}
        coalesce(shiftright(cast({{ arrivals_to }} as bigint), 24) + 1, 0)
    {%- else -%}
        {{ number }} + 1L
    {%- endif -%}
{%- endmacro %}

{% macro last_batch_before_send(since_us) -%}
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
                min(since_us) over ({{ one_partition('batch_number') }}) as sent_us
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
