{{ config(materialized='ephemeral', enabled=feature_enabled('other_algorithms')) }}

-- Keeps the entries that the plain steps order. The others join them again in int_resequencer__ready_times_unioned.
with entries as (

    select * from {{ previous_step() }}

),

final as (

    select * from entries
    where algorithm = 'contiguous'

)

select * from final
