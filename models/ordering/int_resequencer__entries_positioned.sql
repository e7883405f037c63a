{{ config(materialized='ephemeral') }}

-- computed once
with entries as (

    select * from {{ ref('int_resequencer__claims_added') }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

ordered as (

    -- What is rejected, or later than the clock, stands beside all sequences. A number that counts down is read in the mirror, where
    -- ~number counts up.
    select
        entries.*,
        coalesce(
            entries.kind <> 'message' or (entries.rejection_outlet is null and entries.arrival_moment.us <= (select batch.clock_us from batch)),
            false
        ) as is_orderable,
        case
            when order_groups.is_descending and entries.kind in ('message', 'claim', 'left', 'fill') then ~entries.number
            else entries.number
        end as mirrored,
        order_groups.is_unique,
        order_groups.releases_repeats,
        order_groups.algorithm,
        order_groups.step,
        order_groups.start_number,
        order_groups.start_position,
        -- A bake time after it came. With bake_time: auto the first moment at which the bake time in force has passed; one that becomes
        -- shorter lets it leave when it comes into force.
        {% if has_mode('auto') -%}
        case
            when order_groups.bake_periods is null or entries.arrival_moment.us is null
                then coalesce(entries.extras.baking_since_us, entries.arrival_moment.us) + order_groups.bake_us
            else array_min(transform(
                filter(
                    order_groups.bake_periods,
                    period -> period.bake_us is not null
                    and greatest(period.from_us, coalesce(entries.extras.baking_since_us, entries.arrival_moment.us) + period.bake_us) <= period.to_us
                ),
                period -> greatest(period.from_us, coalesce(entries.extras.baking_since_us, entries.arrival_moment.us) + period.bake_us)
            ))
        end as deadline_us
        {%- else -%}
        coalesce(entries.extras.baking_since_us, entries.arrival_moment.us) + order_groups.bake_us as deadline_us
        {%- endif %}
    from entries
    left join order_groups on entries.order_group = order_groups.order_group

),

final as (

    select
        kind,
        case when is_orderable then algorithm else '{{ algorithms()[0] }}' end as algorithm,
        case
            when is_orderable then xxhash64(order_group, sequence_id)
            else xxhash64(arrival_moment.intake, arrival_moment.place, message.message_id, message.ruleset)
        end as sequence_hash,
        order_group,
        sequence_id,
        epoch,
        is_orderable,
        is_new,
        case when kind in ('message', 'left', 'fill', 'claim') and key_value is null then number end as sequence_number,
        {{ position_of('mirrored') }} as position,
        key_value,
        start_position,
        arrival_moment,
        case when kind = 'message' then deadline_us end as deadline_us,
        case
            when is_unique or kind not in ('message', 'left') then ''
            when releases_repeats then concat_ws(' ', message.message_id, arrival_moment.intake, arrival_moment.place)
            else message.message_id
        end as dedupe_id,
        case when repeats_id then 'duplicate' end as rejected_as,
        case
            when kind = 'state' and extras.state.last_us is not null then named_struct(
                'position', {{ position_of('extras.state.last_number') }}, 'known_at', named_struct(
                    'us', extras.state.last_us, 'ingest', extras.state.last_ingest, 'arrived_us', extras.state.last_arrived_us,
                    'intake', extras.state.last_intake, 'place', extras.state.last_place
                )
            )
        end as last,
        case
            when kind = 'range' then named_struct(
                'range_start', {{ position_of('extras.skipped.range_start') }}, 'range_end', {{ position_of('extras.skipped.range_end') }},
                'state', extras.skipped.state, 'detected_us', extras.skipped.detected_us, 'blocking_us', extras.skipped.blocking_us
            )
        end as skipped,
        rejection_outlet,
        message,
        extras
    from ordered

)

select * from final
