{% macro service_bus(name, message='_raw') -%}
    {#-
        SQL for a string from an Azure Service Bus message in JSON: a system property (SequenceNumber, SessionId, EnqueuedTimeUtc …) or else
        a user property. The prefixes `sys.` and `user.` force the choice. `body` is the body, and `properties` is all user properties as
        JSON. Null if it is missing. With subscriptions or forwarding, `properties` also has the system properties that filters read, such
        as sys.To.
    -#}
    {%- set places = [
        'brokerproperties', 'systemproperties', 'properties', 'messageannotations', 'annotations', 'bindingdata', 'triggermetadata'
    ] -%}
    {%- set of_user = ['applicationproperties', 'userproperties', 'customproperties', 'properties'] -%}
    {#- The names in SDKs, connectors and AMQP, by the name in REST and the oldest SDK. -#}
    {%- set also = {
        'sequencenumber': ['xoptsequencenumber'],
        'sessionid': ['groupid'],
        'enqueuedtimeutc': ['enqueuedtime', 'xoptenqueuedtime'],
        'scheduledenqueuetimeutc': ['scheduledenqueuetime', 'xoptscheduledenqueuetime'],
        'lockeduntilutc': ['lockeduntil', 'xoptlockeduntil'],
        'expiresatutc': ['expiresat', 'absoluteexpirytime'],
        'partitionkey': ['xoptpartitionkey'],
        'viapartitionkey': ['transactionpartitionkey', 'xoptviapartitionkey'],
        'replytosessionid': ['replytogroupid'],
        'label': ['subject'],
    } -%}
    {%- set scope, bare = _split_property_scope(name) -%}
    {%- set own = bare | lower -%}
    {%- set names = [own] -%}
    {%- for first, others in also.items() if own == first or own in others -%}{%- do names.extend([first] + others) -%}{%- endfor -%}

    {%- if scope == '' and own == 'body' -%}
        {%- set encoded = message_field(['contentdata']) -%}
        {%- set found = 'coalesce(' ~ message_field(['body', 'messagebody']) ~ ', ' ~ base64_text(encoded) ~ ')' -%}
    {%- elif scope == '' and own == 'properties' -%}
        {%- set found = 'coalesce(' ~ message_properties(of_user[:-1]) ~ ', ' ~ message_properties(of_user[-1:]) ~ ')' -%}
        {%- if var('resequencer__subscriptions', none) is not none or var('resequencer__forwarding', none) is not none -%}
            {%- set found = _with_system_properties(found, places, also) -%}
        {%- endif -%}
    {%- elif scope == 'user' or (scope == '' and own not in system_properties()) -%}
        {%- set found = message_property(bare, of_user) -%}
    {%- elif own not in system_properties() -%}
        {%- do setting_error(
            'service_bus(' ~ name | tojson ~ ')',
            'is not a system property',
            'use one of ' ~ system_properties().values() | map(attribute='name') | sort | join(', ')
        ) -%}
    {%- elif modules.re.search('^(enqueuedtime|scheduledenqueuetime|lockeduntil|expiresat)', own) -%}
        {%- set found = message_time(message_field(names, places)) -%}
    {%- else -%}
        {%- set found = message_number(message_field(names, places)) -%}
    {%- endif -%}
    {%- do return(with_json_fields(message, found)) -%}
{%- endmacro %}

{% macro _split_property_scope(name) -%}
    {#- Splits a Service Bus property such as sys.SessionId into its scope (sys, user or '') and its name. -#}
    {%- if name is not string or not name.strip() -%}
        {%- do setting_error(
            'service_bus(' ~ name | tojson ~ ')',
            'is not a property',
            "use a system property such as service_bus('SequenceNumber'), a user property such as service_bus('user.region'), body"
            " or properties"
        ) -%}
    {%- endif -%}
    {%- set parts = name.split('.', 1) -%}
    {%- do return([parts[0] | lower, parts[1]] if parts | length == 2 and parts[0] | lower in ['sys', 'user'] else ['', name]) -%}
{%- endmacro %}

{% macro _with_system_properties(of_user, places, also) -%}
    {#-
        Adds the system properties that have no column, named like sys.To, to the JSON of a Service Bus message's user properties. An unset
        one is added as empty if a user property has its name, so that no filter reads the user property instead. `also` maps a system
        property to its other names.
    -#}
    {%- set names = [] -%}
    {%- for plain, property in system_properties().items() if property.column is none -%}
        {%- set spellings = [plain] + also.get(plain, []) -%}
        {%- for first, others in also.items() if plain in others -%}{%- do spellings.extend([first] + others) -%}{%- endfor -%}
        {%- do names.append('array' ~ sql_texts([property.name] + spellings | unique | list)) -%}
    {%- endfor -%}
    {%- set fields = 'flatten(transform(concat(array(_json), ' ~ message_maps(places) ~ '), _map -> map_entries(_map)))' -%}
    {%- set own = 'get(filter(_fields, _field -> _field.value is not null and array_contains(_names, ' ~ normalized_name('_field.key')
        ~ ')), 0).value' -%}
    {%- set shadowed = "if(exists(map_keys(_user), _key -> lower(_key) = lower(_names[0])), '', null)" -%}
    {%- set entries = 'transform(array(' ~ names | join(', ') ~ "), _names -> struct('sys.' || _names[0], coalesce("
        ~ with_value('_own', own, with_original_numbers('_own')) ~ ', ' ~ shadowed ~ ')))' -%}
    {%- set all = 'map_concat(_user, map_filter(map_from_entries(' ~ entries ~ '), (_key, _value) -> _value is not null))' -%}
    {%- set user = "from_json(coalesce(" ~ of_user ~ ", '{}'), 'map<string,string>')" -%}
    {%- do return("nullif(to_json(" ~ with_value('_fields', fields, with_value('_user', user, all)) ~ "), '{}')") -%}
{%- endmacro %}
