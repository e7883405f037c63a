-- The same step over the moves as they arrived. The sale comes before the delivery, so the stock ends too high.
{{ resequencer.accumulate(
    ref('moves_by_arrival'), sequence='item',
    initial={'stock': 'bigint(0)'}, step={'stock': 'greatest(previous.stock + row.change, 0)'}
) }}
