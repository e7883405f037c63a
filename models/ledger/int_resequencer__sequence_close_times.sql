{{ config(materialized='ephemeral') }}

{#- Whether each sequence has closed by the end of this batch, and when. -#}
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
        {% set columns -%}
        order_groups.is_descending,
        order_groups.start_number,
        order_groups.step,
        order_groups.alarm_us as suspends_after_us,
        {{ number_at('counted.threshold', 'order_groups.step', 'order_groups.start_number') }} as threshold_number,
        {{ number_at('counted.last.position', 'order_groups.step', 'order_groups.start_number') }} as last_number
        {%- endset -%}
        {{ with_feature_columns('settings', columns) }}
    from counted
    inner join order_groups on counted.order_group = order_groups.order_group
    {{ feature_joins('settings joins') }}

),

stated as (

    -- Adds the last release position of this epoch and the earlier ones.
    select
        *,
        {% set columns -%}
        max(greatest(before.last_position, last_place)) over epochs_up_to_this as last_taken
        {%- endset -%}
        {{ with_feature_columns('epochs', columns) }}
    from numbered
    window epochs_up_to_this as (partition by sequence_hash, sequence_id order by epoch)

),

final as (

    -- One row per sequence and epoch. It completes when its last number is both known and released (final_us).
    select
        *,
        {% set columns -%}
        before.threshold_released_us as threshold_left_us,
        case
            -- An earlier run has released the last number, and only higher ones are still to be released.
            when before.left_threshold >= last_number and before.left_threshold < before.threshold then last.known_at.us
            when threshold_before >= last.position then threshold_left_us
        end as earlier_release_us,
        least(last_released_us, earlier_release_us) as final_us,
        case
            when threshold >= last.position and coalesce(final_us <= clock_us, true)
                then greatest(last.known_at.us, final_us)
        end as completed_us,
        cast(null as bigint) as ended_early_us,
        coalesce(before.closed_us, ended_early_us, completed_us) as closed_us
        {%- endset -%}
        {{ with_feature_columns('close times', columns) }}
    from stated

)

select * from final
