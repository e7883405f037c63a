with newest_states as (

    select * from {{ ref('int_resequencer__published_states') }}

),

ranges as (

    -- One row per sequence, with the range to measure: from the first number to the last, or else to the highest received.
    select
        *,
        coalesce(first_number, lowest_held) as lowest,
        greatest(coalesce(last_number, highest_received), threshold) as highest
    from newest_states

),

measured as (

    select
        *,
        cast(highest as decimal(20, 0)) - lowest as width
    from ranges

),

counted as (

    -- `div` returns a bigint, which is too small for a range that spans all 64 bits. With `previous` the keys are not consecutive, so
    -- the missing count is unknown.
    select
        *,
        case
            when is_sequence and linked_by is distinct from 'previous'
                then greatest(cast((width - width % step) / step as decimal(20, 0)) + 1, 0)
        end as number_count,
        case when is_sequence then settled_numbers + coalesce(pending_numbers, pending_count) end as distinct_count
    from measured

),

final as (

    select
        ruleset,
        sequence_id,
        {{ public_number('lowest') }} as first_number,
        {{ public_number('last_number') }} as last_number,
        received_count + unconfirmed_count as received_count,
        released_count,
        duplicate_count,
        late_count,
        received_count - released_count - duplicate_count - late_count - pending_count as refused_count,
        pending_count + unconfirmed_count as pending_count,
        case when number_count is not null then cast(greatest(number_count - distinct_count, 0) as decimal(20, 0)) end as missing_count,
        case when number_count > 0 then cast(least(distinct_count / number_count, 1.0) as double) end as completeness,
        -- With `previous`, a sequence is complete when its last key is ready and no key was skipped.
        coalesce(
            last_number is not null
            and case
                when linked_by = 'previous' then threshold >= last_number and skipped_count = 0
                else number_count <= distinct_count
            end,
            false
        ) as is_complete,
        epoch
    from counted

)

select * from final
