{{ resequencer.latest_state(ref('changes'), key=['id'], order_by=['lsn'], deleted_when="op = 'D'", store='delta') }}
