{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}) }}

-- Adds the gaps that each verdict opens or closes. The later steps share one copy of these rows, partitioned by sequence.
with verdicts as (

    select
        *,
        {% set columns -%}
        is_first_copy and coalesce(position > threshold, true) as is_new_number,
        cast(null as string) as gap_state,
        false as ends_gap
        {%- endset -%}
        {{ with_feature_columns('numbers', columns) }}
    from {{ ref('int_resequencer__verdicts') }}

),

final as (

    select /*+ repartition({{ batch_partition_count() }}, sequence_hash) */
        kind, sequence_hash, order_group, sequence_id, epoch, is_orderable, writes_state, is_new, position, sequence_number, key_value,
        start_position, arrival_moment, rejection_outlet, message, extras, skipped, threshold, last, is_eligible, is_accepted,
        gap_seen_us, ready_moment, release_moment, release_us, release_position, is_ready, verdict, reason,
        {% set columns -%}
        is_released and (kind <> 'message' or verdict = 'released') as is_released,
        case
            when kind <> 'message' then 0
            when verdict = 'released' then 1
            when was_skipped and enclosing_range.state not in ('unasked', 'forgotten') then 1
            when is_new_number and is_late and (start_position is not null or threshold is not null or previous_accepted is not null) then 1
            else 0
        end as settles,
        case when was_skipped and enclosing_range.state <> 'forgotten' then position end as came_after_all,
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
        {%- endset -%}
        {{ with_feature_columns('gaps', columns) }}
    from verdicts

)

select * from final
