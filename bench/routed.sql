-- Row m10 by hand: a broadcast join on one property.
-- It is correct only if each subscription asks for one region, needs no outcome, and the cursor is unique.
select /*+ broadcast(subscriptions) */
    messages.position as intake,
    subscriptions.name as subscription,
    unix_micros(messages.arrived_at) as at_us,
    explode(if(subscriptions.name is null, array('unroutable', 'failure'), array('reference'))) as disposition
from {messages} as messages
left join {subscriptions} as subscriptions on messages.properties['region'] = get_json_object(subscriptions.match, '$[0].region')
