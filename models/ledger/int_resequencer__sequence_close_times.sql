{{ config(materialized='ephemeral') }}

{#- Whether each sequence has closed by the end of this batch, and when. -#}
-- The linter misjudges the indent of a condition at the start of a `case`.
-- noqa: disable=LT02
with counted as (

    select * from {{ ref('int_resequencer__sequence_aggregates') }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

numbered as (

    -- Adds the settings of the order group, and converts positions to the numbers that the ledger stores.
    select
        counted.*,
        (select batch.clock_us from batch) as clock_us,
        order_groups.is_descending,
        order_groups.start_number,
        order_groups.step,
        order_groups.algorithm,
        order_groups.is_ranked,
        order_groups.holds_whole,
        order_groups.heartbeat_us,
        order_groups.delivers,
        order_groups.max_stand_ins,
        order_groups.ttl_us,
        {% if uses('fifo', 'wraparound') %}
        order_groups.counts_arrivals or order_groups.wrap_at is not null as counts_on,
        {% endif %}
        {% if uses('sorted_keys') %}
        threshold_ids.message_ids,
        {% endif %}
        {% if uses('delivery_tracking') %}
        delivery_states.delivery_state,
        delivery_states.changed_us,
        {% endif %}
        {% if uses('stand_ins') %}
        coalesce(order_groups.alarm_us, case when counted.suspension is not null then order_groups.bake_us end) as suspends_after_us,
        {% else %}
        order_groups.alarm_us as suspends_after_us,
        {% endif %}
        {{ number_at('counted.threshold', 'order_groups.step', 'order_groups.start_number') }} as threshold_number,
        {{ number_at('counted.last.position', 'order_groups.step', 'order_groups.start_number') }} as last_number
    from counted
    inner join order_groups on counted.order_group = order_groups.order_group
    {% if uses('sorted_keys') %}
    left join (select * from {{ ref_or_empty('int_resequencer__ids_at_threshold') }}) as threshold_ids
        on
            counted.sequence_hash = threshold_ids.sequence_hash
            and counted.sequence_id = threshold_ids.sequence_id
            and counted.epoch = threshold_ids.epoch
            and counted.threshold = threshold_ids.position
    {% endif %}
    {% if uses('delivery_tracking') %}
    left join (select * from {{ ref_or_empty('int_resequencer__delivery_states') }}) as delivery_states
        on
            counted.sequence_hash = delivery_states.sequence_hash
            and counted.sequence_id = delivery_states.sequence_id
            and counted.epoch = delivery_states.epoch
    {% endif %}

),

stated as (

    -- Adds the last release position of this epoch and the earlier ones.
    select
        *,
        {% if uses('early_ends') %}
        coalesce(max(before.given_up_places) over epochs_up_to_this, 0) + sum(given_up_now) over epochs_up_to_this as given_up_places,
        {% endif %}
        max(greatest(before.last_position, last_place)) over epochs_up_to_this as last_taken
    from numbered
    window epochs_up_to_this as (partition by sequence_hash, sequence_id order by epoch)

),

final as (

    -- One row per sequence and epoch. final_us is when its last number is released.
    select
        *,
        {% if uses('heartbeat') %}
        -- The message at the threshold is released at the next tick.
        before.threshold_released_us + coalesce(pmod(-before.threshold_released_us, heartbeat_us), 0) as threshold_left_us,
        {% else %}
        before.threshold_released_us as threshold_left_us,
        {% endif %}
        case
            {% if uses('hold') %}
            when holds_whole then null
            {% endif %}
            -- An earlier run has released the last number, and only higher ones are still to be released.
            when before.left_threshold >= last_number and before.left_threshold < before.threshold then last.known_at.us
            when threshold_before >= last.position then threshold_left_us
        end as earlier_release_us,
        least(
            {% if uses('claims') %}
            last_claimed_us + coalesce(pmod(-last_claimed_us, heartbeat_us), 0),
            {% endif %}
            last_released_us,
            earlier_release_us
        ) as final_us,
        case
            {% if uses('delivery_tracking') %}
            -- With acknowledgements, this is when the last delivery is settled (models/features/delivery_tracking/README.md).
            when delivers then delivery_state.completed_at.us
            {% endif %}
            {% if uses('hold') %}
            -- The ready messages of a held sequence are still to be released.
            when holds_whole and leaving_count > 0 then null
            {% endif %}
            -- The last number is both known and released.
            when threshold >= last.position and coalesce(final_us <= clock_us, true)
                then greatest(last.known_at.us, final_us)
        end as completed_us,
        -- A sequence ends early if it expires, restarts or is terminated.
        coalesce(
            {% if uses('early_ends') %}
            ended_us,
            {% endif %}
            {% if uses('delivery_tracking') %}
            delivery_state.ended.moment.us,
            {% endif %}
            {% if uses('restarts') %}
            case when pending_count = 0 then coalesce(before.restarted_us, restarted_us) end,
            {% endif %}
            cast(null as bigint)
        ) as ended_early_us,
        coalesce(before.closed_us, ended_early_us, completed_us) as closed_us
    from stated

)

select * from final
