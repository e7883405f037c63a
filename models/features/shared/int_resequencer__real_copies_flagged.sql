{{ config(materialized='ephemeral', enabled=feature_enabled('delivery_tracking')) }}

-- Finds the first message of a number that an operator has given up. was_met: one arrived in an earlier run.
-- Such a number can still be carried after resequencer__actions has been removed, so this step does not depend on that setting.
with entries as (

    select * from {{ previous_step() }}

),

compared as (

    select
        * except (is_first_real_copy),
        min(case when is_eligible and (kind = 'message' or extras.was_met) then position end) over higher as nearest_message
    from entries
    window
        higher as (
            partition by sequence_hash, sequence_id, epoch order by position desc, arrival_moment asc
            rows between unbounded preceding and 1 preceding
        )

),

final as (

    select
        * except (nearest_message),
        is_eligible and kind = 'message' and nearest_message is distinct from position as is_first_real_copy
    from compared

)

select * from final
