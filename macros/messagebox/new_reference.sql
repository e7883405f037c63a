{% macro new_reference(event, target, founds) -%}
    {#-
        SQL for a message's new reference to an instance (row `reference`). Its status code is 8 if the instance is suspended, 2 if the
        subscription is stopped, and otherwise 1. Stopping affects only activation, so a convoy still gets its later messages.
    -#}
    {%- set e, k = event, target -%}
    {%- set code -%}
        case when coalesce({{ k }}.held_in, 0) in (4, 32) then 8 when {{ e }}.is_stopped and ({{ e }}.mode <> 'line' or {{ founds }}) then 2
            else 1 end
    {%- endset -%}
    {{ box_struct('reference', {
        'intake': e ~ '.intake', 'place': e ~ '.place', 'message_id': e ~ '.message_id', 'arrived_us': e ~ '.arrived_us',
        'subscription': e ~ '.subscription', 'version': e ~ '.version', 'matched_group': e ~ '.matched_group', 'instance': k ~ '.instance',
        'founder': k ~ '.founder', 'status_code': code, 'at_us': e ~ '.at.us',
        'queue': 'case when ' ~ code ~ " <> 1 then 'QS' when " ~ e ~ ".is_acknowledged then 'Q' else 'done' end",
        'reason': 'case ' ~ code ~ " when 2 then 'subscription_stopped' when 8 then 'instance_suspended' end",
        'is_resumable': 'coalesce(' ~ k ~ '.held_in, 0) <> 32', 'enqueued_us': 'case when ' ~ code ~ ' = 1 then ' ~ e ~ '.at.us end',
        'suspended_us': 'case when ' ~ code ~ ' <> 1 then ' ~ e ~ '.at.us end',
        'settled_us': 'case when ' ~ code ~ ' = 1 and not ' ~ e ~ '.is_acknowledged then ' ~ e ~ '.at.us end',
        'is_acknowledged': e ~ '.is_acknowledged', 'is_new': 'true', 'routed_with': e ~ '.routed_with',
        'entered_as': 'case when ' ~ k ~ ".instance = '' and " ~ code ~ ' = 1 then ' ~ entered_as(e ~ '.at') ~ ' end',
    }) }}
{%- endmacro %}
