{{ config(materialized='ephemeral', meta={'store_rows': 'if_shared'}, enabled=feature_enabled('linked_messages')) }}

{#- Cuts the skipped ranges of linked messages into the parts that a message has covered since, and those that are still missing. -#}
with ranges as (

    select
        sequence_hash,
        epoch,
        skipped
    from {{ previous_step('contiguous_entries') }}
    where algorithm = 'linked' and is_orderable and kind = 'range'
    union all
    select
        sequence_hash,
        epoch,
        skipped
    from {{ ref('int_resequencer__links_taken') }}
    where is_due and skipped is not null

),

unioned as (

    -- One row per range, and per message that reaches below the threshold. A forgotten range is never cut.
    select
        sequence_hash,
        epoch,
        struct(skipped, null as filler) as item,
        cast(if(skipped.state = 'forgotten', skipped.range_end, skipped.range_start) as decimal(20, 0)) - 1 as low,
        cast(skipped.range_end as decimal(21, 0)) as high
    from ranges
    union all
    select
        sequence_hash,
        epoch,
        struct(null as skipped, struct(coalesce(ready_moment, arrival_moment) as at, first, arrival_moment) as filler) as item,
        cast(first as decimal(20, 0)) - 1 as low,
        cast(least(position, if(is_behind, null, below)) as decimal(21, 0)) as high
    from {{ ref('int_resequencer__links_taken') }}
    where is_behind or (is_due and not is_covered and first <= below)

),

clipped as (

    -- Nothing is missing above the highest range.
    select
        * except (high),
        least(high, coalesce(max(item.skipped.range_end) over (partition by sequence_hash, epoch), low)) as high
    from unioned

),

spans as (

    select * from clipped
    where low < high

),

pieces as (

    {{ cut_into_pieces('spans') }}

),

filled as (

    -- One row per piece. The first message that covers it fills it.
    select
        sequence_hash,
        epoch,
        collect_list(case when is_inside then item.skipped end) as ranges,
        min(case when is_inside then item.filler end) as filler,
        lag(max(piece_end)) over (partition by sequence_hash, epoch order by piece) + 1 as piece_start,
        max(piece_end) as piece_end
    from pieces
    group by sequence_hash, epoch, piece

),

final as (

    select
        sequence_hash,
        epoch,
        case when whole.state <> 'forgotten' then filler.arrival_moment end as filled_by,
        if(whole.state = 'forgotten', whole, named_struct(
            'range_start', cast(piece_start as bigint), 'range_end', cast(piece_end as bigint), 'state', whole.state,
            'detected_us', whole.detected_us, 'blocking_us', whole.blocking_us
        )) as skipped
    from filled
        lateral view explode(ranges) covering as whole

)

select * from final
