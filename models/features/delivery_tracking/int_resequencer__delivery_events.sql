{{ config(materialized='ephemeral', enabled=feature_enabled('delivery_tracking') or has_inputs()) }}

{#-
    Collects the rows that delivery tracking needs besides the entries (row followed): outcomes, operator actions, and the messages
    that earlier runs are tracking.
-#}
with addressed as (

    select * from {{ ref('int_resequencer__outcomes_and_actions_matched') }}

),

carried as (

    select * from {{ ref('int_resequencer__carried_forward') }}

),

resent as (

    select * from {{ ref_or_empty('int_resequencer__resend_targets') }}

),

known as (

    -- One row per message of an earlier run, with its delivery state.
    select
        order_group,
        sequence_id,
        attempt.epoch,
        attempt.intake,
        attempt.place,
        attempt.number,
        attempt.message_id,
        attempt.ruleset,
        attempt.course
    from carried
    where disposition in ('flight', 'course')
    union all
    select
        order_group,
        sequence_id,
        epoch,
        intake,
        place,
        number,
        message_id,
        ruleset,
        course
    from resent

),

judged as (

    -- One row per outcome or action. is_aside: it is rejected, or later than the clock.
    select
        *,
        is_later or reason is not null as is_aside
    from addressed

),

final as (

    select
        coalesce(sequence_hash, xxhash64(intake, place)) as sequence_hash,
        order_group,
        sequence_id,
        cast(struct(
            case when is_aside then 'aside' when kind = 'action' then 'asked' else 'reported' end,
            cast(null as bigint),
            case when kind = 'delivery' and not is_aside then message_intake end,
            case when kind = 'delivery' and not is_aside then message_place end,
            cast(null as bigint),
            cast(null as string),
            cast(null as string),
            cast(null as {{ row_type('course') }}),
            case
                when not is_aside then cast(struct(
                    moment,
                    coalesce(record.outcome, record.action),
                    case when kind = 'delivery' then {{ report_fingerprint('record') }} end,
                    {{ as_integer('record.from_number') }},
                    coalesce({{ as_integer('record.to_number') }}, {{ as_integer('record.from_number') }}),
                    at_us,
                    intake,
                    place,
                    record
                ) as {{ row_type('report') }})
            end,
            case
                when is_aside then {% call row_of('attempt') %}
                    case when is_later then 'input' else 'rejected' end as fact,
                    case when is_later then kind else reason end as reason,
                    at_us as at_us,
                    detail as detail,
                    record.message_id as message_id,
                    ruleset as ruleset,
                    record as input,
                    intake as input_intake,
                    place as input_place
                {% endcall %}
            end,
            case when is_aside then raw_record end
        ) as {{ row_type('followed') }}) as followed
    from judged
    union all
    select
        xxhash64(order_group, sequence_id) as sequence_hash,
        order_group,
        sequence_id,
        cast(
            struct('carried', epoch, intake, place, number, message_id, ruleset, course, null, null, null) as {{ row_type('followed') }}
        ) as followed
    from known

)

select * from final
