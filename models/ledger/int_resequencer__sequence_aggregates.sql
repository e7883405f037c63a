{{ config(materialized='ephemeral') }}

{#- Aggregates the entries of this batch per sequence and epoch. -#}
with verdicts as (

    -- One row per entry, with what it contributes to its sequence. `counts` is false for a duplicate that an earlier step has rejected.
    select
        *,
        {% set columns -%}
        position as first_number,
        kind = 'message' and (is_eligible or reason is distinct from 'duplicate') as counts,
        coalesce(is_accepted, false) as was_kept,
        true as moves_threshold,
        is_ready as is_final,
        is_ready as is_in_line,
        is_ready as takes_place,
        is_ready as may_be_first,
        case
            when kind = 'state' then struct(threshold as position, -extras.state.threshold_released_us as negated_release_us, key_value)
            when {{ occupies_number() }} and moves_threshold and is_final
                then struct(position, -release_moment.us as negated_release_us, key_value)
        end as release,
        case when kind = 'state' or ({{ occupies_number() }} and moves_threshold and is_ready) then position end as passed_position,
        case when is_released and moves_threshold then position end as released_position,
        case
            when {{ occupies_number() }} then greatest(arrival_moment.us, extras.removed_at.us, case when is_released then release_us end)
        end as changed_at_us
        {%- endset -%}
        {{ with_feature_columns('entries', columns) }}
    from {{ ref('int_resequencer__verdicts_with_gaps') }}
    where is_orderable

),

final as (

    -- One row per sequence and epoch. The values are positions, not numbers.
    select
        sequence_hash,
        order_group,
        sequence_id,
        epoch,
        {% set columns -%}
        -- The state of the previous batch.
        first(case when kind = 'state' then extras.state end, true) as before,
        first(case when kind = 'state' then extras.last_key_value end, true) as before_last_key_value,
        max(case when kind = 'state' then position end) as threshold_before,
        -- Positions.
        max(release) as top,
        max(passed_position) as threshold,
        max(released_position) as left_position,
        max(last) as last,
        max(case when last.position = position and message.is_last then key_value end) as last_key_value,
        min(case when may_be_first and kind = 'message' then struct(position, first_number) end).first_number as first_ready,
        min(case when verdict = 'pending' then first_number end) as lowest_held,
        max(case when is_eligible and kind = 'message' then position end) as highest_received,
        max(case when takes_place and kind = 'message' then release_position end) as last_place,
        -- Counts.
        count(case when is_new and kind = 'message' then 1 end) as received_count,
        count(case when is_released and kind = 'message' then 1 end) as released_count,
        count(case when reason = 'duplicate' then 1 end) as duplicate_count,
        count(case when reason = 'late' then 1 end) as late_count,
        sum(settles) as settled_numbers,
        count(case when verdict = 'pending' then 1 end) as pending_count,
        count(case when verdict = 'pending' and is_in_line then 1 end) as waiting_count,
        max(coalesce(is_new or verdict <> 'pending', false)) as has_changed,
        -- Times.
        min(case when is_final and position >= last.position then release_us end) as last_released_us,
        max(changed_at_us) as updated_us,
        min(case when verdict = 'pending' and is_accepted and not is_ready then gap_seen_us end) as gap_seen_us,
        min(case when counts then arrival_moment.us end) as first_us,
        max(case when kind = 'message' and is_new and (verdict <> 'bypass' or was_kept) then arrival_moment end) as kept_at,
        collect_list(case when kind = 'message' and is_new and verdict = 'bypass' and not was_kept then arrival_moment end) as bypassed_at,
        -- Gaps.
        collect_list(skipped) as skipped,
        collect_set(came_after_all) as came_after_all,
        collect_list(gap_below) as gaps_below
        {%- endset -%}
        {{ with_feature_columns('aggregates', columns) }}
    from verdicts
    group by sequence_hash, order_group, sequence_id, epoch

)

select * from final
