{{ config(materialized='ephemeral', enabled=feature_enabled('claims')) }}

with entries as (

    select * from {{ previous_step() }}

),

batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

final as (

    -- A claim gives two entries: the message, which gets its verdict at once, and a mark in its sequence, if it has one.
    select
        entries.* except (kind),
        kinds.kind
    from entries
        lateral view explode(
            case
                when
                    entries.kind = 'message' and entries.extras.claim.is_claim
                    and entries.arrival_moment.us <= (select batch.clock_us from batch)
                    and (entries.rejection_outlet = 'nohit' or entries.message.rejection_reason = 'missing_key')
                    then array('message', 'claim')
                else array(entries.kind)
            end
        ) kinds as kind

)

select * from final
