{{ config(materialized='ephemeral', enabled=feature_enabled('delivery_tracking') or has_inputs()) }}

{#-
    With acknowledgements, a message is sent once it is ready and all earlier messages are settled. A message is settled no earlier
    than it is ready, so this is one running maximum. Some failures depend on the send time (is_holding): those that are retried later
    or wait for an operator, and all failures without acknowledgements. int_resequencer__send_times handles these.
-#}
with with_reports as (

    select * from {{ ref('int_resequencer__entries_with_outcomes') }}

),

silences as (

    select * from {{ ref_or_empty('int_resequencer__idle_periods') }}

),

silent as (

    -- Adds the times at which the sequence had been inactive for too long.
    select
        with_reports.*,
        silences.last_activity_us,
        silences.expires_us,
        silences.silences
    from with_reports
    left join silences on with_reports.sequence_hash = silences.sequence_hash

),

counted as (

    -- Reads from the outcomes of a message when it is delivered, and its distinct failures.
    select
        *,
        case when kind = 'message' then passes_at end as ready_moment,
        case
            when size(reports) = 1 then case when reports[0].what = 'delivered' then reports[0].moment end
            else array_min(transform(filter(reports, report -> report.what = 'delivered'), report -> report.moment))
        end as delivered_at,
        case
            when size(reports) > 0 then transform(
                filter(
                    reports,
                    (report, i) -> report.what = 'failed'
                    and array_position(transform(reports, other -> other.fingerprint), report.fingerprint) = i + 1
                ),
                report -> report.moment
            )
        end as failures
    from silent

),

reported as (

    -- given_up_at: the time of failure number max_attempts, if on_failure gives the message up.
    select
        *,
        case
            when
                on_failure in ('dead_letter', 'terminate', 'fail')
                and coalesce(try_element_at(failures, cast(max_attempts as int)) < delivered_at, true)
                then try_element_at(failures, cast(max_attempts as int))
        end as given_up_at,
        ready_moment is not null and coalesce(failures[0] < delivered_at, failures[0] is not null)
        and (not is_acknowledged or (max_attempts > 1 and retry_us > 0) or size(actions) > 0) as is_holding,
        -- Counts the ends (by operators or expiry) before its arrival. An end lifts all earlier blocks, so only messages with the same
        -- count block each other.
        case
            when entry.arrival_moment is null then 0
            else cast(
                size(filter(endings, report -> report.moment < entry.arrival_moment))
                + size(filter(coalesce(silences, array()), us -> {{ moment_of_timer('us') }} < entry.arrival_moment)) as bigint
            )
        end as ends_before
    from counted

),

settling as (

    -- settled_at: when the message stops blocking others, according to its outcomes. The greatest possible moment means not yet.
    select
        * except (delivered_at, failures),
        case
            when ready_moment is null or is_holding then null
            when given_up_at is null and delivered_at is null then {{ last_moment() }}
            else greatest(ready_moment, least(delivered_at, given_up_at))
        end as settled_at
    from reported

),

preceded as (

    -- before: until when the earlier messages with the same ends_before block it.
    select
        *,
        max(case when settled_at is not null then struct(ends_before, {{ moment_after_reports('settled_at') }} as settled_at) end)
            over before_this as before,
        row_number() over (partition by sequence_hash order by epoch, release_position) = 1 as is_first_row
    from settling
    window before_this as (partition by sequence_hash order by epoch, release_position rows between unbounded preceding and 1 preceding)

),

final as (

    -- floor: the earliest send time that the earlier messages allow.
    select
        * except (before),
        case
            when is_acknowledged and is_reported and before.ends_before = ends_before then greatest(ready_moment, before.settled_at)
            else ready_moment
        end as floor
    from preceded

)

select * from final
