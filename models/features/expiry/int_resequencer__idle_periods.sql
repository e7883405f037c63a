{{ config(materialized='ephemeral', enabled=feature_enabled('expiry')) }}

{#-
    Finds periods of inactivity longer than expire_after: no arrival, outcome or action. A period does not count if a failure is
    unsettled when it begins, or if a gap suspends the sequence when it ends. Outcomes count as reported, regardless of their
    effect.
-#}
with batch as (

    select
        clock_us,
        previous,
        previous_clock_us
    from {{ ref('int_resequencer__current_batch') }}

),

heard as (

    -- said: the summary of the outcomes of a message that is queued, or was sent in an earlier run.
    -- A message behind a gap suspends its sequence from suspended_us to resumed_us, at most until another epoch opens.
    select
        *,
        {{ activity_fold() }} as said,
        case
            when
                kind = 'message' and (entry.is_accepted or entry.extras.removed_at is not null)
                and coalesce(entry.position <= entry.last.position, true)
                then if(entry.is_accepted, entry.gap_seen_us, entry.arrival_moment.us) + suspends_us
        end as suspended_us,
        least(
            coalesce(entry.ready_moment.us, entry.extras.removed_at.us, 9223372036854775807),
            min(case when entry.is_orderable then entry.arrival_moment.us end) over later_epochs
        ) as resumed_us
    from {{ ref('int_resequencer__entries_with_outcomes') }}
    window later_epochs as (partition by sequence_hash order by epoch desc range between unbounded preceding and 1 preceding)

),

counted as (

    -- One row per sequence that can expire, with the times of its arrivals and outcomes.
    select
        sequence_hash,
        expire_us,
        first(actions, true) as actions,
        min(
            case
                when kind = 'message' then {{ original_arrival('entry.') }}
                when kind = 'state' then {{ moment_of_timer('-9223372036854775808') }}
            end
        ) as began_at,
        concat(
            collect_list(
                case
                    -- A duplicate id (unique_ids) does not count as activity.
                    when kind = 'message' and entry.rejected_as = 'duplicate' and entry.extras.removed_at is null then null
                    when
                        kind = 'message'
                        and (entry.is_new or {{ original_arrival('entry.') }}.us > (select batch.previous_clock_us from batch))
                        then {{ original_arrival('entry.') }}.us
                    when kind = 'state' then entry.extras.state.gate.last_activity_us
                end
            ),
            flatten(collect_list(said.active))
        ) as moments,
        -- Inactivity that begins in one of these periods does not end the sequence. The end of a sequence also ends an unsettled
        -- failure. A suspension matters when the inactivity ends, so its period is moved back by expire_us.
        flatten(collect_list(array_compact(array(
            case
                when said.failing_from is not null and course.ended is null
                    then struct(
                        said.failing_from as since,
                        least(
                            said.failing_until,
                            array_min(transform(filter(endings, report -> report.at_us > said.failing_from), report -> report.at_us))
                        ) as until
                    )
            end,
            case when suspended_us < resumed_us then struct(suspended_us - expire_us as since, resumed_us - expire_us + 1 as until) end
        )))) as kept
    from heard
    where expire_us is not null and sequence_hash is not null
    group by sequence_hash, expire_us

),

active as (

    -- Adds the actions, and sorts all times of activity.
    select
        sequence_hash,
        expire_us,
        kept,
        array_sort(
            array_distinct(concat(moments, transform(filter(actions, report -> report.moment > began_at), report -> report.at_us)))
        ) as moments,
        greatest(array_max(counted.moments), array_max(filter(actions, report -> report.moment > began_at).at_us)) as last_us
    from counted

),

final as (

    -- silences: when each period of inactivity reached expire_after. expires_us: when the latest one will.
    select
        active.sequence_hash,
        active.last_us as last_activity_us,
        case
            when not exists(active.kept, one -> one.since <= active.last_us and coalesce(one.until > active.last_us, true))
                then active.last_us + active.expire_us
        end as expires_us,
        transform(
            filter(
                active.moments,
                (us, i) -> us + active.expire_us <= coalesce(try_element_at(active.moments, i + 2), batch.clock_us)
                and us + active.expire_us <= batch.clock_us
                and not exists(active.kept, one -> one.since <= us and coalesce(one.until > us, true))
            ),
            us -> us + active.expire_us
        ) as silences
    from active
    cross join batch

)

select * from final
