-- The package's input: one row per message, with the canonical column names and a cursor that only grows.
select
    load_id,
    order_id as sequence_id,
    version as sequence_number,
    status as body,
    status = 'delivered' as is_last,
    received_at as arrived_at
from {{ ref('order_changes') }}
