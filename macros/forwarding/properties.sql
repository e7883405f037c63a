{% macro property_expression(name, properties='properties') -%}
    {#- SQL for the value of a property, ignoring the case of its name. An exact match takes precedence. -#}
    {%- do return(
        'coalesce(try_element_at(' ~ properties ~ ', ' ~ sql_text(name) ~ '), ' ~ property_by_name(sql_text(name), properties) ~ ')'
    ) -%}
{%- endmacro %}

{% macro property_by_name(name, properties='properties') -%}
    {#- The value of the first property with a name (given as SQL), ignoring case. Null if there is none. -#}
    {%- do return('get(filter(map_entries(' ~ properties ~ '), entry -> lower(entry.key) = lower(' ~ name ~ ')), 0).value') -%}
{%- endmacro %}

{% macro system_properties() -%}
    {#-
        The system properties of a Service Bus message by lowercase name: {name, column, is_settable}. One without a column is read from the
        property of that name. Properties that the broker or the ordering depends on cannot be set.
    -#}
    {%- set columns = {
        'MessageId': 'message_id', 'SessionId': 'sequence_id', 'SequenceNumber': 'sequence_number',
        'EnqueuedTimeUtc': 'arrived_at', 'EnqueuedTime': 'arrived_at', 'Label': 'message_type', 'Subject': 'message_type',
    } -%}
    {%- set settable = [
        'SessionId', 'Label', 'Subject', 'ContentType', 'CorrelationId', 'PartitionKey', 'ReplyTo', 'ReplyToSessionId',
        'ScheduledEnqueueTime', 'ScheduledEnqueueTimeUtc', 'TimeToLive', 'To', 'TransactionPartitionKey', 'ViaPartitionKey',
    ] -%}
    {%- set fixed = [
        'MessageId', 'SequenceNumber', 'EnqueuedTime', 'EnqueuedTimeUtc', 'DeadLetterErrorDescription', 'DeadLetterReason',
        'DeadLetterSource', 'DeliveryCount', 'EnqueuedSequenceNumber', 'ExpiresAt', 'ExpiresAtUtc', 'ForcePersistence',
        'IsBodyConsumed', 'LockToken', 'LockedUntil', 'LockedUntilUtc', 'Size', 'State',
    ] -%}
    {%- set properties = {} -%}
    {%- for name in settable + fixed -%}
        {%- do properties.update({name | lower: {'name': name, 'column': columns.get(name), 'is_settable': name in settable}}) -%}
    {%- endfor -%}
    {%- do return(properties) -%}
{%- endmacro %}
