{{ config(materialized='ephemeral', enabled=feature_enabled('start_after')) }}

{#-
    With start_after, a sequence starts at the lowest number received within that duration of its first arrival. That number's
    deadline is the end of the duration, and earlier deadlines are postponed until then. The usual bake time rules apply afterwards.
-#}
with admitted as (

    select * from {{ previous_step() }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

waiting as (

    -- starts_us: when the sequence would start, counted from this message.
    -- A message does not count if a lower last number rejects it before that time.
    select
        admitted.*,
        case
            when
                admitted.last is null or admitted.position <= admitted.last.position
                or admitted.arrival_moment.us + order_groups.start_after_us <= admitted.last.known_at.us
                then admitted.arrival_moment.us + order_groups.start_after_us
        end as starts_us,
        admitted.is_eligible and admitted.kind = 'message' and admitted.threshold is null and admitted.start_position is null
        and order_groups.start_after_us is not null as waits_for_start
    from admitted
    left join order_groups on admitted.order_group = order_groups.order_group

),

timed as (

    -- Finds when the sequence starts, and the arrival that sets that time.
    select
        * except (starts_us),
        min(case when waits_for_start and starts_us is not null then struct(starts_us as us, arrival_moment) end)
            over whole_sequence as starts
    from waiting
    window
        whole_sequence as (
            partition by sequence_hash, sequence_id, epoch order by position desc, arrival_moment asc
            rows between unbounded preceding and unbounded following
        )

),

numbered as (

    -- Finds the lowest number received by then. With start_after: 0s that is the first arrival.
    select
        *,
        min(case when waits_for_start and (arrival_moment.us < starts.us or arrival_moment = starts.arrival_moment) then position end)
            over whole_sequence as begins_at
    from timed
    window
        whole_sequence as (
            partition by sequence_hash, sequence_id, epoch order by position desc, arrival_moment asc
            rows between unbounded preceding and unbounded following
        )

),

baking as (

    select
        * except (deadline_us),
        case
            when not waits_for_start or starts is null then deadline_us
            when position = begins_at then starts.us
            when deadline_us is not null then greatest(deadline_us, starts.us)
        end as deadline_us
    from numbered

),

final as (

    -- A message above the last number keeps its deadline only if that passed before the last number was known.
    -- No number is missing until the sequence has started.
    select
        * except (deadline_us, reveals_gaps, waits_for_start, starts, begins_at),
        case
            when not waits_for_start or last is null or position <= last.position or deadline_us <= last.known_at.us then deadline_us
        end as deadline_us,
        reveals_gaps and not coalesce(waits_for_start and starts.us > (select batch.clock_us from batch), false) as reveals_gaps
    from baking

)

select * from final
