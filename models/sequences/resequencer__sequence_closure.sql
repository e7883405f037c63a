with newest_states as (

    select * from {{ ref('int_resequencer__published_states') }}

),

final as (

    select
        ruleset,
        sequence_id,
        timestamp_micros(closed_us) as closed_at,
        {{ closed_by() }} as closed_by,
        {{ public_number('last_number') }} as last_number,
        epoch
    from newest_states
    where is_closed

)

select * from final
