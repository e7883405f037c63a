{{ resequencer.accumulate(
    ref('ordered_moves'), sequence='item', store='delta',
    initial={'stock': 'bigint(0)', 'is_low': 'false'},
    step={'stock': 'greatest(previous.stock + row.change, 0)', 'is_low': 'state.stock < 5'}
) }}
