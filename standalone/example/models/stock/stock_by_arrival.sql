-- The same step over the moves as they arrived. The sale comes before the delivery, so the stock ends too high.
with arrivals as (

    select
        *,
        row_number() over (partition by item order by received_at) as release_position
    from {{ ref('stock_moves') }}

)

{{ resequencer.accumulate(
    'arrivals', sequence='item', initial={'stock': 'bigint(0)'}, step={'stock': 'greatest(previous.stock + row.change, 0)'}
) }}
