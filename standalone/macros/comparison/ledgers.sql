{% macro pairs_of_ledgers(old, new) -%}
    {#- One ledger has usually run later than the other. So both are compared as they were at their `horizon` (ledger_horizon). -#}
    {%- set rows -%}
    with _horizon as (

        {{ resequencer.ledger_horizon(old, new) }}

    ),

    _stored as (

        {%- for relation in [old, new] %}
        select
            {{ loop.first | lower }} as is_old, batch_group, ruleset, sequence_id, epoch, sequence_number, sort_key, message_id,
            arrived_at, effective_arrived_at, ingest, intake, place, is_stand_in, disposition, reason, settled_at, release_position
        from {{ relation }}
        where disposition in ('released', 'bypass', 'failure', 'nohit', 'pending')
        {{ 'union all' if loop.first }}
        {%- endfor %}

    ),

    _messages as (

        -- One row per message of each ledger. A row of a table may be found after the horizon, although its cursor lies before it.
        select /*+ broadcast(_horizon) */
            *,
            coalesce(intake > arrivals_to or is_in_place and ingest between fork + 1 and newest_batch, false) as is_read_later
        from _stored
        inner join _horizon using (is_old)
        where disposition <> 'pending' or batch_group = newest_batch

    ),

    _touched as (

        -- A message that lands late arrives at the horizon's clock. It can settle others of its sequence at that very time.
        select distinct is_old, sequence_id, true as is_touched
        from _messages
        where is_read_later and effective_arrived_at <= clock

    ),

    _at_horizon as (

        select
            *,
            disposition = 'pending' or coalesce(settled_at > clock, false) or is_tied as is_open
        from (
            select *, coalesce(settled_at = clock and (is_touched or has_later_inputs), false) as is_tied
            from _messages
            left join _touched using (is_old, sequence_id)
            where not is_read_later
        )

    )

    select
        is_old,
        -- The place of a table's row is a hash of its contents, which an edit may change.
        struct(
            if(has_subscriptions, ruleset, null) as subscription,
            if(is_by_place and is_stand_in is not true, struct(intake, place), null) as landed,
            if(is_by_place and is_stand_in is not true, null, struct(sequence_id, sequence_number, sort_key, arrived_at)) as decoded
        ) as identity,
        {{ resequencer.verdict_outcome(
            "if(is_open, 'pending', disposition)",
            "if(is_open and (has_gone_on or disposition <> 'pending'), null, reason)",
            'if(is_open, null, settled_at)',
            "if(is_open or disposition <> 'released', null, release_position)",
            is_unsure='is_open and (has_gone_on or is_tied)',
            maybe_settled_at='if(is_tied, clock, null)'
        ) }} as outcome,
        struct(sequence_id, coalesce(string(sequence_number), sort_key) as number, message_id) as label
    from _at_horizon
    where not (is_open and is_stand_in is true)
    {%- endset -%}
    {{ resequencer.pairs_by_identity(rows, 'to_json(label)') }}
{%- endmacro %}

{% macro ledger_horizon(old, new) -%}
    {#-
        One row per ledger, with the newest point that both have reached: `clock` and `arrivals_to`.
        If the new ledger is a rebuilt clone, that is the `fork`, their last shared batch. Later runs have had other clocks.
    -#}
    with _batches as (

        {%- for relation in [old, new] %}
        select
            {{ loop.first | lower }} as is_old, disposition = 'current' as is_newest, batch.number, batch.clock, batch.last_clock,
            batch.previous_clock, batch.arrivals_to, batch.inputs_to, batch.arrivals_by
        from {{ relation }}
        where disposition in ('batch', 'current')
        {{ 'union all' if loop.first }}
        {%- endfor %}

    ),

    _shared as (

        -- A rebuild gives all verdicts a new batch.
        select shared_batch, if(first_batch > shared_batch, shared_batch, null) as fork
        from (
            select max(number) as shared_batch
            from (select number from _batches where not is_newest group by number, clock, arrivals_to having count(*) = 2)
        )
        cross join (
            select min(batch_id) as first_batch from {{ new }} where disposition in ('released', 'bypass', 'failure', 'nohit', 'pending')
        )

    ),

    _ends as (

        select
            is_old, shared_batch, fork,
            max(number) as newest_batch,
            max_by(arrivals_by, number) as arrivals_by,
            max_by(_batches.arrivals_by, number) rlike '^(messagebox, )?(whole numbers|dates|timestamps)$' as is_in_place,
            max_by(_batches.arrivals_by, number) like 'messagebox%' as has_subscriptions,
            max(last_clock) as own_clock,
            max(arrivals_to) as own_arrivals_to,
            max(inputs_to) as own_inputs_to,
            coalesce(min(if(number > fork, previous_clock, null)), max(last_clock)) as common_clock,
            max(if(number > fork, null, arrivals_to)) as common_arrivals_to,
            coalesce(max(if(number > fork, null, inputs_to)), 0) as common_inputs_to
        from _batches
        cross join _shared
        group by is_old, shared_batch, fork

    )

    select
        *,
        has_later_inputs or own_clock > clock or coalesce(own_arrivals_to > arrivals_to, false) as has_gone_on
    from (
        -- Two unrelated lakes number their landed files differently.
        select
            *,
            min(common_clock) over of_both as clock,
            if(is_in_place or shared_batch is not null, min(common_arrivals_to) over of_both, null) as arrivals_to,
            coalesce(own_inputs_to > min(common_inputs_to) over of_both, false) as has_later_inputs,
            shared_batch is not null and not is_in_place as is_by_place
        from _ends
        window of_both as (partition by newest_batch > 0)
    )
{%- endmacro %}
