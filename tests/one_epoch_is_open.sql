-- A sequence that begins again has ended before: of its epochs at most the newest is open.
with newest_states as (

    select * from {{ ref('int_resequencer__newest_states') }}

),

validation_errors as (

    select * from newest_states
    where not is_closed and not is_newest_epoch

)

select * from validation_errors
