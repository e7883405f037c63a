{{ resequencer.resequence(
    ref('scans'), sequence='parcel', number='scan', arrived_at='received_at', bake_time='10m', store='delta'
) }}
