{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('other_algorithms')) }}

-- Gives each entry the algorithm that orders it: contiguous, linked, sorted or sessions.
with entries as (

    select * from {{ previous_step() }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

final as (

    -- Sessions have no last number. A total counts messages, so it is ignored for keys that are not consecutive (previous).
    select
        entries.* except (heeds_last_flag, heeds_total),
        case when entries.is_orderable then order_groups.algorithm else '{{ used_algorithms()[0] }}' end as algorithm,
        order_groups.algorithm is distinct from 'sessions' as heeds_last_flag,
        order_groups.algorithm is distinct from 'sessions' and order_groups.linked_by is distinct from 'previous' as heeds_total,
        case
            when order_groups.is_unique or entries.kind not in ('message', 'left') then ''
            when order_groups.releases_repeats
                then concat_ws(' ', entries.message.message_id, entries.arrival_moment.intake, entries.arrival_moment.place)
            else entries.message.message_id
        end as dedupe_id
    from entries
    left join order_groups on entries.order_group = order_groups.order_group

)

select * from final
