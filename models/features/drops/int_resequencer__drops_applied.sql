{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('drops')) }}

{#-
    Rejects the messages that operators drop, and their earlier duplicates. Moves deadlines after a suspension, which ends by a drop
    or when its gap is filled.
-#}
{%- set not_suspended %}cast(null as bigint) as suspended_at, cast(null as bigint) as suspended_by{% endset %}
with entries as (

    select * from {{ previous_step() }}

),

thrown_out as (

    select * from {{ ref('int_resequencer__drops_folded') }}

),

found as (

    -- One row per entry, with the results of the fold.
    select
        entries.*,
        entries.extras.state,
        thrown_out.thrown.resumed,
        thrown_out.thrown.stays_suspended,
        array_max(transform(
            filter(thrown_out.thrown.resumed, one -> one.arrival_moment > entries.arrival_moment and entries.position >= one.from_position),
            one -> one.arrival_moment
        )) as resumes_at,
        array_min(transform(
            filter(thrown_out.thrown.resumed, one -> one.from_position = try_add(entries.position, 1) and one.since_us is not null),
            one -> greatest(one.since_us, entries.arrival_moment.us)
        )) as suspended_us,
        try_element_at(
            filter(thrown_out.thrown.removed, one -> one.arrival_moment = entries.arrival_moment and entries.kind = 'message'), 1
        ) as removed
    from entries
    left join thrown_out
        on
            entries.is_orderable
            and entries.sequence_hash = thrown_out.sequence_hash
            and entries.sequence_id = thrown_out.sequence_id
            and entries.epoch = thrown_out.epoch

),

baking as (

    -- Sets the deadline. There is none in a sequence that stays suspended, or for a message that was held above the last number. The
    -- message below an oversized gap was ready when the suspension began.
    select
        * except (suspended_us, stays_suspended, removed),
        case when removed.reason <> 'after_last' then removed end as removed,
        case
            when coalesce(stays_suspended, false) or kind not in ('message', 'fill') or removed.reason = 'after_last' then null
            when deadline_us is not null or suspended_us is not null then greatest(least(deadline_us, suspended_us), resumes_at.us)
        end as bakes_from_us
    from found

),

final as (

    -- The deadline of a message that waited in a suspended sequence is no earlier than the end of the suspension.
    -- sqlfluff misjudges the indentation around call blocks.
    -- noqa: disable=LT02
    select
        * except (state, resumed, resumes_at, removed, rejected_as, deadline_us, bakes_from_us, extras),
        coalesce(removed.reason, rejected_as) as rejected_as,
        bakes_from_us as deadline_us,
        case
            when removed is not null then {{ extras_with(removed_at='removed.removed_at') }}
            when kind = 'state' and size(resumed) > 0 then {% call extras_with() %}
                {{ row_with('state', 'sequence_state', not_suspended) }} as state
            {% endcall %}
            when resumes_at.us = bakes_from_us then {{ extras_with(resumes_at='resumes_at') }}
            else extras
        end as extras
    from baking
    -- noqa: enable=LT02

)

select * from final
