{{ resequencer.state_history(ref('changes'), key=['id'], order_by=['lsn'], deleted_when="op = 'D'") }}
