# The settings and messages of row wait-filters.
columns:
  message_id: "{{ service_bus('MessageId') }}"
  sequence_id: "{{ service_bus('SessionId') }}"
  sequence_number: "{{ service_bus('user.Sequence') }}"
  arrived_at: "{{ service_bus('EnqueuedTimeUtc') }}"
  message_type: "{{ service_bus('Label') }}"
  properties: "{{ service_bus('properties') }}"
  body: "{{ service_bus('body') }}"
subscriptions:
  - {name: invoices, filter: "[NServiceBus.EnclosedMessageTypes] LIKE '%Billing.InvoiceRaised%'"}
  - {name: wanted, filter: "EXISTS(user.lane) AND (NOT EXISTS(user.ignore) OR user.ignore NOT LIKE 'true')"}
  - {name: contacts, filter: "\"http://schemas.microsoft.com/xrm/2011/Claims/EntityLogicalName\" = 'contact'"}
  - {name: labelled, filter: "sys.label LIKE '%parcel%'"}
  - {name: heavy, filter: "Weight > 2.5 AND Depot IN('north','east')"}
  - {name: depots, filter: "sys.To IN ('north','east') OR Depot = 'west'"}
  - {name: replies, filter: "sys.correlationid like 'req-%'"}
  - {name: pictures, filter: "sys.ContentType = 'image/png'"}
messages:
  - {MessageId: a, EnqueuedTimeUtc: "2026-02-01T10:00:01Z", To: north, ApplicationProperties: {}, Body: x}
  - {MessageId: b, EnqueuedTimeUtc: "2026-02-01T10:00:02Z", To: south, ApplicationProperties: {Depot: west}, Body: x}
  - {MessageId: c, EnqueuedTimeUtc: "2026-02-01T10:00:03Z", To: south, ApplicationProperties: {To: east}, Body: x}
