with newest_states as (

    select * from {{ ref('int_resequencer__newest_states') }}

),

final as (

    select
        ruleset,
        sequence_id,
        {{ session_columns() }}
    from newest_states

)

select * from final
