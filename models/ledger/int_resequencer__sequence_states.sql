{{ config(materialized='ephemeral') }}

{#- Builds the state of each sequence after this batch. The next batch starts from it. -#}
-- The linter misjudges the indent of a condition in a set block.
-- noqa: disable=LT02
with closing as (

    select
        *,
        {{ 'is_ranked is not true' if uses('ranked_keys') else 'true' }} as stores_numbers
    from {{ ref('int_resequencer__sequence_close_times') }}

),

final as (

    -- One row per sequence and epoch. macros/rows/types.sql lists the fields of the state.
    select
        * except (suspends_after_us, has_changed, stores_numbers),
        {% if uses('delivery_tracking') %}
        has_changed or delivery_state is distinct from before.gate or (closed_us is null and changed_us > before.updated_us) as has_changed,
        {% else %}
        has_changed,
        {% endif %}
        coalesce(before.begins_at, start_number) as begins_at,
        {{ public_number(
            'coalesce(try_add(threshold_number, step), if(threshold_number is null, coalesce(before.begins_at, start_number), null))'
        ) }} as next_number,
        coalesce(
            {{ key_value_text('coalesce(last_key_value, before_last_key_value)') }}, cast({{ public_number('last_number') }} as string)
        ) as last_text,
        {% set state -%}
        -- Numbers. A rank is valid in one run only, so a ranked sequence stores its keys instead, in the ledger's key_value.
        if(stores_numbers, threshold_number, null) as threshold,
        if(stores_numbers, greatest(before.left_threshold, {{ number_at('left_position') }}), null) as left_threshold,
        if(stores_numbers, {{ number_at('lowest_held') }}, null) as lowest_held,
        if(stores_numbers, last_number, null) as last_number,
        case
            when not stores_numbers then null
            {% if uses('session_windows') %}
            when algorithm = 'sessions' then least(before.first_number, first_ready)
            {% endif %}
            else coalesce(before.first_number, before.begins_at, start_number, {{ number_at('first_ready') }})
        end as first_number,
        case
            when not stores_numbers then null
            {% if uses('drops') %}
            -- A dropped number no longer counts as received.
            when {{ number_at('highest_dropped') }} >= before.highest_received then greatest(
                case when threshold_before is not null then least(before.highest_received, {{ number_at('threshold_before') }}) end,
                {{ number_at('highest_received') }}
            )
            {% endif %}
            else greatest(before.highest_received, {{ number_at('highest_received') }})
        end as highest_received,
        {% if uses('sorted_keys') %}
        -- Equal keys need not be duplicates, so the state keeps the ids at the threshold.
        array_sort(array_distinct(concat(
            case when threshold_before = threshold then coalesce(before.threshold_ids, array()) else array() end,
            coalesce(message_ids, array())
        ))) as threshold_ids,
        {% else %}
        array() as threshold_ids,
        {% endif %}
        -- Times and counts.
        -top.negated_release_us as threshold_released_us,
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
        greatest(
            {% if uses('delivery_tracking') %}
            case when closed_us is null then changed_us end,
            {% endif %}
            before.updated_us, updated_us, closed_us
        ) as updated_us,
        coalesce(last_taken, 0) as last_position,
        gap_seen_us + suspends_after_us as suspends_us,
        before.begins_at,
        coalesce(before.first_us, first_us) as first_us,
        case
            when kept_at is null then coalesce(before.bypassed_in_a_row, 0) + size(bypassed_at)
            else size(filter(bypassed_at, moment -> moment > kept_at))
        end as bypassed_in_a_row,
        -- The fields of one feature each. They are null without it.
        {% if uses('fifo', 'wraparound') %}
        case when counts_on then coalesce(newest_position, before.newest_number) end as newest_number,
        {% endif %}
        {% if uses('stand_ins') %}
        {{ number_at('suspension.from_position') }} as suspended_at,
        {{ number_at('suspension.below_position') }} as suspended_by,
        {% endif %}
        {% if uses('restarts') %}
        {{ restart_reference() }} as reference,
        greatest(before.arrived_us, arrived_us) as arrived_us,
        coalesce(before.restarted_us, restarted_us) as restarted_us,
        nullif(coalesce(compared_with.declarations, before.declarations), array()) as declarations,
        {% endif %}
        {% if uses('delivery_tracking') %}
        delivery_state as gate,
        {% endif %}
        {% if uses('early_ends') %}
        nullif(given_up_places, 0) as given_up_places,
        case when closed_us is not null then coalesce(before.given_up_to, {{ number_at('given_up_to') }}) end as given_up_to,
        {% endif %}
        {% if uses('linked_messages') %}
        case when algorithm = 'linked' then coalesce(pending_numbers, 0) end as pending_numbers,
        case when algorithm = 'linked' then size(filter(skipped, one -> one.state in ('skipped', 'forgotten'))) end as skipped_count,
        {% endif %}
        {%- endset -%}
        {{ row_of('sequence_state', state) }} as state
    from closing

)

select * from final
