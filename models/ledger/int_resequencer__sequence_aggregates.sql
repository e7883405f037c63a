{{ config(materialized='ephemeral') }}

{#- Aggregates the entries of this batch per sequence and epoch. -#}
-- The linter misjudges the indent of a condition at the start of a `case`.
-- noqa: disable=LT02
with verdicts as (

    -- One row per entry, with what it contributes to its sequence. `counts` is false for a duplicate that an earlier step has rejected.
    select
        *,
        kind = 'message' and (is_eligible or reason is distinct from 'duplicate') as counts,
        -- A message with span_to has the position of its last number.
        {{ 'coalesce(extras.link.first, position)' if uses('linked_messages') else 'position' }} as first_number,
        -- A span may be held before it turns out to be a duplicate. A message that overflows counts as bypassed on arrival.
        coalesce(is_accepted{% if uses('linked_messages') %} or extras.link.was_held{% endif %}, false)
        and {{ 'overflow is null' if uses('buffer_limit') else 'true' }} as was_kept,
        -- A session window has no threshold.
        {{ "algorithm <> 'sessions'" if uses('session_windows') else 'true' }} as moves_threshold,
        {% if uses('hold') %}
        -- A ready message counts only once its whole sequence is released.
        if(holds_whole, is_released, is_ready) as is_final,
        is_ready and not holds_whole as is_in_line,
        {% else %}
        is_ready as is_final,
        is_ready as is_in_line,
        {% endif %}
        case
            {% if uses('delivery_tracking') %}
            when unused_places > 0 then true
            {% endif %}
            {% if uses('hold') %}
            when holds_whole then is_ready and is_released
            {% endif %}
            when is_ready then true
        end as takes_place,
        is_ready{% if uses('restarts') %} or (is_given_up and ended_by = 'restart'){% endif %} as may_be_first,
        -- A claim passes the position that it claims.
        case
            {% if uses('claims') %}
            when kind = 'claim' and position is not null then struct(position, -arrival_moment.us as negated_release_us, key_value)
            {% endif %}
            when kind = 'state' then struct(threshold as position, -extras.state.threshold_released_us as negated_release_us, key_value)
            when {{ occupies_number() }} and moves_threshold and is_final
                then struct(position, -release_moment.us as negated_release_us, key_value)
        end as release,
        case
            {% if uses('claims') %}
            when kind = 'claim' then position
            {% endif %}
            when kind = 'state' or ({{ occupies_number() }} and moves_threshold and is_ready) then position
        end as passed_position,
        case
            {% if uses('claims') %}
            when kind = 'claim' then position
            {% endif %}
            when is_released and moves_threshold then position
        end as released_position,
        case
            {% if uses('claims') %}
            when kind = 'claim' then arrival_moment.us
            {% endif %}
            {% if uses('session_windows') %}
            when kind = 'left' then arrival_moment.us
            {% endif %}
            when {{ occupies_number() }} then greatest(arrival_moment.us, extras.removed_at.us, case when is_released then release_us end)
        end as changed_at_us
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
        -- The state of the previous batch.
        first(case when kind = 'state' then extras.state end, true) as before,
        first(case when kind = 'state' then extras.last_key_value end, true) as before_last_key_value,
        max(case when kind = 'state' then position end) as threshold_before,
        -- Positions.
        max(release) as top,
        {% if uses('filled_numbers') %}
        -- A sequence that is released incomplete has passed all positions up to left_up_to.
        max(greatest(passed_position, left_up_to)) as threshold,
        max(greatest(released_position, left_up_to)) as left_position,
        {% else %}
        max(passed_position) as threshold,
        max(released_position) as left_position,
        {% endif %}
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
        {% if uses('hold') %}
        count(case when verdict = 'pending' and is_ready then 1 end) as leaving_count,
        {% endif %}
        {% if uses('claims') %}
        min(case when kind = 'claim' and position >= last.position then arrival_moment.us end) as last_claimed_us,
        {% endif %}
        {% if uses('fifo', 'wraparound') %}
        max_by(case when counts and is_new then first_number end, case when counts and is_new then arrival_moment end) as newest_position,
        {% endif %}
        {% if uses('drops') %}
        max(case when reason = 'dropped' then position end) as highest_dropped,
        {% endif %}
        {% if uses('stand_ins') %}
        max(suspension) as suspension,
        {% endif %}
        {% if uses('restarts') %}
        max(case when is_eligible and (kind = 'fill' or (kind = 'message' and is_new)) then position end) as highest_counted,
        max(extras.compared_with) as compared_with,
        max(case when counts then coalesce(extras.original_arrival.us, arrival_moment.us) end) as arrived_us,
        max(extras.ends_at.us) as restarted_us,
        {% endif %}
        {% if uses('early_ends') %}
        coalesce(sum(unused_places), 0) as given_up_now,
        max(case when is_given_up then position end) as given_up_to,
        max(ended_us) as ended_us,
        {% endif %}
        -- Gaps.
        {% if uses('filled_numbers') %}
        collect_list(filled_range) as filled,
        {% endif %}
        {% if uses('linked_messages') %}
        sum(case when verdict = 'pending' then extras.link.covers end) as pending_numbers,
        concat(collect_list(skipped), flatten(collect_list(extras.link.ranges))) as skipped,
        {% else %}
        collect_list(skipped) as skipped,
        {% endif %}
        collect_set(came_after_all) as came_after_all,
        collect_list(gap_below) as gaps_below
    from verdicts
    group by sequence_hash, order_group, sequence_id, epoch

)

select * from final
