{{ config(materialized='ephemeral', enabled=feature_enabled('expiring_epochs')) }}

{#- Collects the outcomes and actions of each message, for sequences that can expire and that reopen or track restarts. -#}
with addressed as (

    select * from {{ ref('int_resequencer__outcomes_and_actions_matched') }}
    where sequence_hash is not null and reason is null and not is_later

),

known as (

    -- One row per message of an earlier run that is tracked or resent.
    select
        xxhash64(order_group, sequence_id) as sequence_hash,
        order_group,
        attempt.intake,
        attempt.place,
        attempt.number,
        attempt.course
    from {{ ref('int_resequencer__carried_forward') }}
    where disposition in ('flight', 'course')
    union all
    select
        xxhash64(order_group, sequence_id) as sequence_hash,
        order_group,
        intake,
        place,
        number,
        course
    from {{ ref_or_empty('int_resequencer__resend_targets') }}

),

outcomes as (

    -- One row per message that has outcomes. Duplicate outcomes are removed below.
    select
        addressed.sequence_hash,
        addressed.message_group as order_group,
        addressed.message_intake as intake,
        addressed.message_place as place,
        max(addressed.message_number) as number,
        collect_list(
            struct(addressed.moment, addressed.record.outcome as what, {{ report_fingerprint('addressed.record') }} as fingerprint)
        ) as reports
    from addressed
    where addressed.kind = 'delivery' and addressed.message_intake is not null
    group by addressed.sequence_hash, addressed.message_group, addressed.message_intake, addressed.message_place

),

asked as (

    -- One row per sequence, with the numbers that operators have skipped or resent.
    select
        sequence_hash,
        collect_list(struct(
            moment, record.action as what, {{ as_integer('record.from_number') }} as low,
            coalesce({{ as_integer('record.to_number') }}, {{ as_integer('record.from_number') }}) as high
        )) as reports
    from addressed
    where kind = 'action' and record.action in ('skip', 'resend')
    group by sequence_hash

),

final as (

    -- One row per message, with its outcomes and actions in order.
    select
        coalesce(known.sequence_hash, outcomes.sequence_hash) as sequence_hash,
        coalesce(known.order_group, outcomes.order_group) as order_group,
        concat_ws(' ', coalesce(known.intake, outcomes.intake), coalesce(known.place, outcomes.place)) as subject,
        coalesce(known.number, outcomes.number) as number,
        known.course.heard,
        array_sort(concat(
            transform(
                filter(
                    array_sort(coalesce(outcomes.reports, array())),
                    (report, i) -> not coalesce(array_contains(known.course.counted, report.fingerprint), false)
                    and not coalesce(exists(known.course.waiting, other -> other.fingerprint = report.fingerprint), false)
                    and array_position(transform(array_sort(outcomes.reports), other -> other.fingerprint), report.fingerprint) = i + 1
                ),
                report -> struct(report.moment, report.what)
            ),
            transform(
                filter(
                    coalesce(asked.reports, array()), report -> coalesce(known.number, outcomes.number) between report.low and report.high
                ),
                report -> struct(report.moment, report.what)
            )
        )) as reports
    from known
    full outer join outcomes
        on known.sequence_hash = outcomes.sequence_hash and known.intake = outcomes.intake and known.place = outcomes.place
    left join asked on coalesce(known.sequence_hash, outcomes.sequence_hash) = asked.sequence_hash
    -- A message of an ended epoch must not block a later epoch.
    where known.course.ended is null

)

select * from final
