{{ config(materialized='ephemeral', enabled=feature_enabled('delivery_tracking') or has_inputs()) }}

{#-
    Matches each action to its sequence and each outcome to its message, or rejects it with a reason.
    A run sees only open messages, but a rebuild sees every message with the outcome's id. So it follows the runs' choice among them.
-#}
{%- set is_rebuild = has_assigned_outcomes() %}
with reported as (

    select * from {{ ref('int_resequencer__outcomes_and_actions') }}

),

entries as (

    select * from {{ ref('int_resequencer__entries_positioned') }}

),

carried as (

    select * from {{ ref('int_resequencer__carried_forward') }}

),

resent as (

    select * from {{ ref_or_empty('int_resequencer__resend_targets') }}

),

standing as (

    -- One row per message that can still receive an outcome.
    select
        entries.message.message_id,
        entries.order_group,
        entries.sequence_hash,
        entries.arrival_moment,
        entries.sequence_number as number
    from entries
    inner join {{ ref('int_resequencer__order_groups') }} as order_groups
        on entries.order_group = order_groups.order_group and order_groups.is_reported
    where entries.kind = 'message' and entries.is_orderable
    union all
    select
        attempt.message_id,
        order_group,
        xxhash64(order_group, sequence_id) as sequence_hash,
        {{ carried_moment('attempt') }} as arrival_moment,
        attempt.number
    from carried
    where disposition in ('flight', 'course') and attempt.course.sent is not null
    union all
    select
        message_id,
        order_group,
        xxhash64(order_group, sequence_id) as sequence_hash,
        {{ carried_moment('resent') }} as arrival_moment,
        number
    from resent

),

candidates as (

    select
        message_id,
        collect_list(struct(number, arrival_moment, sequence_hash, order_group)) as messages
    from standing
    group by message_id

),

named as (

    -- Adds the messages with its id that had arrived by then, and the sequence that it names.
    -- A message that arrives exactly at the time of the outcome counts, unless only a later run read it.
    select
        reported.*,
        filter(
            candidates.messages,
            one -> coalesce(one.order_group = reported.named_group, true) and (
                one.arrival_moment < reported.moment
                or (one.arrival_moment.us = reported.at_us and coalesce(one.arrival_moment.ingest < reported.late_from_ingest, true))
            )
        ) as messages,
        case when reported.order_group is not null then xxhash64(reported.order_group, reported.sequence_id) end as named_key
    from reported
    left join candidates on reported.kind = 'delivery' and reported.fault is null and reported.record.message_id = candidates.message_id

),

{% if is_rebuild %}
assigned as (

    -- target: the runs' choice for this outcome, or for the one that it duplicates.
    select
        named.*,
        coalesce(
            get(filter(earlier.targets, one -> one.input_intake = named.intake and one.input_place = named.place), 0),
            array_min(earlier.targets)
        ) as target
    from named
    left join ({{ assigned_outcomes() }}) as earlier
        on size(named.messages) > 1 and {{ outcome_identity('named.record') }} = earlier.identity

),

narrowed as (

    -- A rejected outcome stays rejected if different messages have its id.
    select
        * except (messages, target),
        case
            when exists(messages, one -> one.arrival_moment.intake = target.intake and one.arrival_moment.place = target.place)
                then filter(messages, one -> one.arrival_moment.intake = target.intake and one.arrival_moment.place = target.place)
            when
                target is not null and target.intake is null
                and size(array_distinct(transform(
                    filter(messages, one -> coalesce(one.sequence_hash = named_key, true)), one -> struct(one.sequence_hash, one.number)
                ))) > 1
                then slice(messages, 1, 0)
            else messages
        end as messages
    from assigned

),

{% endif %}
placed as (

    -- An outcome is for the named sequence, or else for the one where its id arrived last.
    select
        *,
        coalesce(named_key, array_max(transform(messages, one -> struct(one.arrival_moment, one.sequence_hash))).sequence_hash) as meant_key
    from {{ 'narrowed' if is_rebuild else 'named' }}

),

counted as (

    select
        *,
        count(case when record.outcome = 'delivered' then 1 end) over of_message as delivered_before
    from placed
    window of_message as (partition by record.message_id, meant_key order by moment asc rows between unbounded preceding and 1 preceding)

),

found as (

    -- The first undelivered message of that sequence wins.
    select
        * except (messages, meant_key),
        case
            when size(messages) = 1
                then case when messages[0].sequence_hash = meant_key then messages[0] end
            when size(messages) > 1 then element_at(transform(
                array(array_sort(filter(messages, one -> one.sequence_hash = meant_key))),
                found -> try_element_at(found, cast(greatest(least(delivered_before + 1, size(found)), 1) as int))
            ), 1)
        end as message
    from counted

),

final as (

    -- An outcome at the time its message arrives comes after the punctual arrivals of that time, and before all that lands late.
    select
        * except (fault, message, named_key, named_group, delivered_before, late_from_ingest, moment),
        case
            when message.arrival_moment > found.moment
                then named_struct(
                    'us', at_us, 'ingest', coalesce(late_from_ingest, 4611686018427387903), 'arrived_us', -9223372036854775808,
                    'intake', intake, 'place', place
                )
            else found.moment
        end as moment,
        case when fault is null then coalesce(message.sequence_hash, named_key) end as sequence_hash,
        message.arrival_moment.intake as message_intake,
        message.arrival_moment.place as message_place,
        message.order_group as message_group,
        message.number as message_number,
        case when fault is not null then fault.reason when kind = 'delivery' and message is null then 'unknown_message' end as reason,
        case
            when fault is not null then fault.detail
            when kind = 'delivery' and message is null
                then concat('no message ', record.message_id, ' has arrived by then and is held, or waits for an outcome')
        end as detail
    from found

)

select * from final
