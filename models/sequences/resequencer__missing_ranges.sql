with ranges as (

    {{ missing_range_rows() }}

),

measured as (

    select
        *,
        cast(range_end as decimal(20, 0)) - range_start as width
    from ranges

),

final as (

    -- `div` returns a bigint, which is too small for a range that spans all 64 bits. With `previous` the keys are not consecutive, so
    -- the missing count is unknown.
    select
        order_group as ruleset,
        sequence_id,
        case when is_descending then ~range_end else range_start end as range_start,
        case when is_descending then ~range_start else range_end end as range_end,
        case when linked_by is distinct from 'previous' then cast((width - width % step) / step + 1 as decimal(20, 0)) end as missing_count,
        timestamp_micros(detected_us) as detected_at,
        timestamp_micros(blocking_us) as blocking_since,
        status,
        epoch
    from measured
    where status in ('open', 'skipped', 'filled', 'stood_in')

)

select * from final
