{{ resequencer.missing_numbers(
    ref('order_events'),
    sequence=['shop', 'order_id'], number='version', arrived_at='received_at', bake_time='10m'
) }}
