{{ config(materialized='ephemeral', enabled=feature_enabled('expiry')) }}

{#-
    When sequences have been silent for too long (expire_after): no arrival, outcome or action, no failure that is unsettled as the silence
    begins, and no gap that suspends the sequence as it ends. Of deliveries it goes by what is reported, and not by what became of that.
-#}
with batch as (

    select clock_us, previous, previous_clock_us from {{ ref('int_resequencer__current_batch') }}

),

heard as (

    -- said: what has been said of a message that is in line, or was sent in an earlier run. What waits behind a gap suspends its sequence
    -- from suspended_us until resumed_us, at the longest until another epoch opens.
    select
        *,
        {{ heard_by_the_clock() }} as said,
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

    -- One row per sequence that may expire: when something arrived for it, or was said of it.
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
                    -- A repeated id (unique_ids) counts for nothing else.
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
        -- A silence that begins in one of these ends nothing. What ends a sequence leaves nothing of it unsettled. What waits behind a gap
        -- that suspends the sequence keeps it at the end of the silence, so for those that begin so much earlier.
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

    -- With the actions: when anything happened, in order.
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

    -- silences: when each of them had lasted too long. expires_us: when the last one will have.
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
