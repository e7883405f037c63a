{{ resequencer.resequence(
    ref('stock_moves'), sequence='item', number='move', arrived_at='received_at', bake_time='10m', store='delta'
) }}
