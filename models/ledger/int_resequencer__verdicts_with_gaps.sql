{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}) }}

-- Adds the gaps that each verdict opens or closes. The later steps share one copy of these rows, partitioned by sequence.
with verdicts as (

    select
        *,
        is_first_copy
        {% if uses('other_algorithms') %}
        and algorithm = 'contiguous'
        {% endif %}
        {% if uses('early_ends') %}
        and not comes_after_end
        {% endif %}
        and coalesce(position > threshold, true) as is_new_number,
        {% if uses('stand_ins') %}
        -- If the entry above a gap is a filled number, the gap gets no stand-ins.
        if(last(case when is_accepted then kind end) ignore nulls over (
            partition by sequence_hash, sequence_id, epoch order by position desc, arrival_moment asc
            rows between unbounded preceding and current row
        ) = 'fill', 'skipped', null) as gap_state,
        {% else %}
        cast(null as string) as gap_state,
        {% endif %}
        {{ 'is_given_up' if uses('early_ends') else 'false' }} as ends_gap
    from {{ ref('int_resequencer__verdicts') }}

),

final as (

    select /*+ repartition({{ batch_partition_count() }}, sequence_hash) */
        kind, sequence_hash, order_group, sequence_id, epoch, is_orderable, writes_state, is_new, position, sequence_number, key_value,
        start_position, arrival_moment, rejection_outlet, message, extras, skipped, threshold, last, is_eligible, is_accepted,
        gap_seen_us, ready_moment, release_moment, release_us, release_position, is_ready, verdict, reason,
        {% if uses('other_algorithms') %}
        algorithm,
        {% endif %}
        {% if uses('hold') %}
        holds_whole,
        {% endif %}
        {% if uses('session_windows', 'buffer_limit') %}
        session_end_us, overflow,
        {% endif %}
        {% if uses('replace_duplicates') %}
        replaced_at, baking_since_us,
        {% endif %}
        {% if uses('stand_ins') %}
        stand_ins, suspension,
        {% endif %}
        {% if uses('stand_ins', 'early_ends') %}
        given_up_before,
        {% endif %}
        {% if uses('early_ends') %}
        is_given_up, unused_places, ended_by, ended_us,
        {% endif %}
        {% if uses('delivery_tracking') %}
        delivery_blocked_by, delivery_block_reason,
        {% endif %}
        {% if uses('filled_numbers') %}
        left_up_to, was_gap_filled,
        kind = 'fill' and is_queued and not is_released as is_unpassed_fill,
        {{ filled_range() }} as filled_range,
        {% endif %}
        is_released and (kind <> 'message' or verdict = 'released') as is_released,
        -- How many numbers of the sequence this entry settles.
        case
            when kind <> 'message' then 0
            {% if uses('linked_messages') %}
            when algorithm = 'linked' then coalesce(extras.link.settles, 0)
            {% endif %}
            {% if uses('early_ends') %}
            when is_given_up then 1
            {% endif %}
            {% if uses('filled_numbers') %}
            when was_gap_filled then 1
            {% endif %}
            when verdict = 'released' then 1
            when was_skipped and enclosing_range.state not in ('unasked', 'forgotten') then 1
            when is_new_number and is_late and (start_position is not null or threshold is not null or previous_accepted is not null) then 1
            else 0
        end as settles,
        case
            {% if uses('filled_numbers') %}
            when was_gap_filled then position
            {% endif %}
            when was_skipped and enclosing_range.state <> 'forgotten' then position
        end as came_after_all,
        case
            when is_new_number and position > coalesce(received_below + 1, threshold + 1, start_position, -9223372036854775808)
                then named_struct(
                    'range_start', coalesce(received_below + 1, threshold + 1, start_position, -9223372036854775808),
                    'range_end', position - 1,
                    'state', if(start_position is null and threshold is null and previous_accepted is null, 'unasked', gap_state),
                    'detected_us', gap_seen_us,
                    'blocking_us', previous_ready_moment.us,
                    'is_given_up', ends_gap
                )
        end as gap_below
    from verdicts

)

select * from final
