{{ config(materialized='ephemeral') }}

{#- Builds the state of each sequence after this batch. The next batch starts from it. -#}
with closing as (

    select * from {{ ref('int_resequencer__sequence_close_times') }}

),

final as (

    -- One row per sequence and epoch. macros/rows/types.sql lists the fields of the state.
    select
        * except (suspends_after_us, has_changed),
        {% set columns -%}
        has_changed
        {%- endset -%}
        {{ with_feature_columns('changes', columns) }},
        coalesce(before.begins_at, start_number) as begins_at,
        {{ public_number(
            'coalesce(try_add(threshold_number, step), if(threshold_number is null, coalesce(before.begins_at, start_number), null))'
        ) }} as next_number,
        coalesce(
            {{ key_value_text('coalesce(last_key_value, before_last_key_value)') }}, cast({{ public_number('last_number') }} as string)
        ) as last_text,
        {% set state -%}
        threshold_number as threshold,
        greatest(before.left_threshold, {{ number_at('left_position') }}) as left_threshold,
        -top.negated_release_us as threshold_released_us,
        array() as threshold_ids,
        coalesce(before.first_number, before.begins_at, start_number, {{ number_at('first_ready') }}) as first_number,
        {{ number_at('lowest_held') }} as lowest_held,
        greatest(before.highest_received, {{ number_at('highest_received') }}) as highest_received,
        last_number,
        last.known_at.us as last_us,
        last.known_at.ingest as last_ingest,
        last.known_at.arrived_us as last_arrived_us,
        last.known_at.intake as last_intake,
        last.known_at.place as last_place,
        coalesce(before.received_count, 0) + received_count as received_count,
        coalesce(before.released_count, 0) + released_count as released_count,
        coalesce(before.duplicate_count, 0) + duplicate_count as duplicate_count,
        coalesce(before.late_count, 0) + late_count as late_count,
        coalesce(before.settled_numbers, 0) + settled_numbers as settled_numbers,
        pending_count,
        closed_us,
        greatest(before.updated_us, updated_us, closed_us) as updated_us,
        coalesce(last_taken, 0) as last_position,
        gap_seen_us + suspends_after_us as suspends_us,
        before.begins_at,
        coalesce(before.first_us, first_us) as first_us,
        case
            when kept_at is null then coalesce(before.bypassed_in_a_row, 0) + size(bypassed_at)
            else size(filter(bypassed_at, moment -> moment > kept_at))
        end as bypassed_in_a_row
        {%- endset -%}
        {{ row_of('sequence_state', feature_columns('state', state)) }} as state
    from closing

)

select * from final
