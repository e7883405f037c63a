{{ config(materialized='ephemeral', enabled=feature_enabled('delivery_tracking')) }}

with courses as (

    select * from {{ ref('int_resequencer__delivery_attempts_folded') }}

),

batch as (

    select
        clock_us,
        previous,
        previous_clock_us
    from {{ ref('int_resequencer__current_batch') }}

),

counted as (

    -- One row per epoch of a sequence in this run. A completion counts once the clock has reached it, unless the epoch ended early.
    select
        courses.sequence_hash,
        courses.order_group,
        courses.sequence_id,
        courses.epoch,
        count(case when courses.ready_moment.us <= batch.clock_us and not courses.is_sent and courses.ended is null then 1 end) as waiting,
        max(courses.is_acknowledged) as is_acknowledged,
        first(courses.stops, true) as stops,
        first(courses.awaited, true) as awaited,
        first(courses.ended, true) as ended,
        first(courses.passed, true) as passed,
        first(
            case when courses.completed_at.us <= batch.clock_us and courses.ended is null then courses.completed_at end, true
        ) as completed_at,
        first(courses.last_activity_us, true) as last_activity_us,
        first(case when courses.ended is null then courses.expires_us end, true) as expires_us,
        max(greatest(
            courses.course.sent.us,
            courses.course.settled_at.us,
            array_max(transform(courses.course.ended_attempts, one -> one.at.us)),
            array_max(transform(courses.course.acted, one -> one.us))
        )) as changed_us
    from courses
    cross join batch
    where courses.entry is not null or courses.kind = 'carried'
    group by courses.sequence_hash, courses.order_group, courses.sequence_id, courses.epoch

),

final as (

    -- Builds the delivery state that the next run reads. changed_us: when one of the deliveries last changed.
    select
        sequence_hash,
        order_group,
        sequence_id,
        epoch,
        cast(struct(
            waiting,
            case when is_acknowledged then awaited.number end,
            is_acknowledged and awaited is not null,
            stops,
            ended,
            passed,
            completed_at,
            last_activity_us,
            expires_us
        ) as {{ row_type('delivery_state') }}) as delivery_state,
        changed_us
    from counted

)

select * from final
