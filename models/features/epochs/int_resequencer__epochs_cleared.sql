{{ config(materialized='ephemeral', enabled=feature_enabled('epochs')) }}

-- Takes the default epoch away from new entries. The folds of reopen and restart find their real one.
with entries as (

    select * from {{ previous_step() }}

),

final as (

    select
        * except (epoch, stored_epoch),
        stored_epoch as epoch
    from entries

)

select * from final
