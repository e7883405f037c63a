{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('delivery_tracking') or has_inputs()) }}

{#-
    Replays the attempts and outcomes of each sent message (macro delivery_fold). All readers share one copy of the result, as in
    verdicts_with_gaps.
-#}
with ends as (

    select * from {{ ref('int_resequencer__sequence_ends') }}

),

started as (

    -- One row per row of int_resequencer__entries_with_outcomes. start: the delivery state of the message so far, or a new one; null if
    -- it is not sent. asked: the actions on its sequence, without the resumes of other messages.
    select
        *,
        case
            when kind = 'carried' then course
            when is_sent and is_reported then {{ first_delivery_state('release_position', 'sent') }}
        end as start,
        coalesce(course.ended, ended.moment) as ended_at,
        case
            when size(actions) = 0 then actions
            else filter(
                actions,
                report -> report.what in ('skip', 'resend')
                or (
                    report.what = 'resume'
                    and exists(holds, hold -> hold.release_position = ends.release_position and array_contains(hold.acted, report.moment))
                )
            )
        end as asked
    from ends

),

followed as (

    -- Replays the outcomes and actions of each message up to the clock.
    select
        * except (course, asked),
        case
            when start is not null then {{ delivery_fold('start', 'reports', 'asked', 'number', 'ended_at', 'by_the_clock') }}
        end as course,
        {{ activity_fold() }} as said
    from started

),

finished as (

    -- is_finished: later outcomes no longer affect the message.
    select
        *,
        kind = 'message' and entry.is_queued as passes_or_waits,
        start is not null and not course.is_open and (course.is_settled or coalesce(ended_at <= by_the_clock, false)) as is_finished
    from followed

),

judged as (

    -- is_followed: the next run needs the state of the message. unmatched_outcomes: outcomes with no open attempt, except duplicates of a
    -- waiting outcome. on_failure: fail stops the run here.
    select
        *,
        coalesce(case
            when start is not null
                then not is_finished or (expire_us is not null and not coalesce(said.is_over and not said.is_again, false))
            when kind = 'message' then passes_or_waits and ended is null and size(reports) > 0
        end, false) as is_followed,
        case
            when on_failure = 'fail' and exists(course.ended_attempts, one -> one.outcome = 'failed' and one.at = course.settled_at)
                then raise_error(concat(
                    'The delivery of message ', coalesce(entry.message.message_id, followed.message_id),
                    ' of ruleset ', coalesce(entry.message.ruleset, followed.ruleset), ' has failed: ',
                    coalesce(
                        array_max(transform(course.ended_attempts, one -> struct(one.attempt, one.report.input.detail as detail))).detail,
                        'no detail'
                    ),
                    '. The run stops because on_failure is fail. To go on, set it to suspend, dead_letter, park or terminate.'
                ))
            when start is not null
                then concat(course.rejected, case when is_finished then course.waiting else slice(course.waiting, 1, 0) end)
            when kind = 'reported' or (kind = 'message' and not passes_or_waits) then reports
            when kind = 'message' and ended is not null
                then filter(
                    reports,
                    (report, i) -> report.moment > ended.moment
                    or array_position(transform(reports, other -> other.fingerprint), report.fingerprint) = i + 1
                )
            else slice(reports, 1, 0)
        end as unmatched_outcomes
    from finished

),

stopped as (

    -- stops: the failed messages that block the sequence, lowest first. awaited: the first message that waits for an outcome.
    -- Only an unsent message still needs its reports.
    select
        * except (start, reports, holds, by_the_clock, on_failure, max_attempts, retry_us, expire_us),
        case when course is null then reports end as reports,
        array_sort(collect_list(
            case
                when course.is_failed and ended_at is null
                    then struct(release_position, number, case when course.is_dead then 'parked' else 'suspended' end as reason)
            end
        ) over (partition by sequence_hash)) as stops,
        min(case when ended_at is null and not course.is_settled then struct(release_position, number) end)
            over (partition by sequence_hash) as awaited
    from judged

),

final as (

    -- A large batch needs another count than in verdicts_with_gaps. Otherwise Spark drops that shuffle, and repeats the steps before it.
    select /*+ repartition({{ (batch_partition_count() | int + 1) // 2 }}, sequence_hash) */ * from stopped

)

select * from final
