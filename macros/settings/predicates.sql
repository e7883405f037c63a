{% macro subscription_match_setting(setting, entry, subscription, fields) -%}
    {#- The messages that a subscription selects: {is_unrouted, groups, filter}. See `_subscription_setting`. -#}
    {%- set match, filter = entry.get('match'), entry.get('filter') -%}
    {%- set is_instance = subscription.kind == 'instance' -%}
    {%- set is_addressable = none if entry.get('addressable') is none else boolean_setting(setting ~ '.addressable', entry.addressable) -%}
    {%- set example = 'use a list of alternative groups such as [{message_type: order, amount: {ge: 1000}}], or all,'
        ' or unrouted for messages that'
    ' no other subscription gets' -%}
    {%- if match is none and filter is none -%}
        {%- do setting_error(setting ~ '.match', 'is not set, and neither is filter', example) -%}
    {%- endif -%}
    {%- if match is not none and filter is not none -%}
        {%- do setting_error(setting ~ '.filter', 'is set together with match', 'remove it, or remove match') -%}
    {%- endif -%}
    {%- if filter is not none and (filter is not string or not filter.strip()) -%}
        {%- do setting_error(
            setting ~ '.filter', 'is ' ~ filter | string | tojson, "use a condition such as EXISTS(region) AND sys.Label = 'order'"
        ) -%}
    {%- endif -%}
    {%- if match is string -%}
        {%- do choice_setting(setting ~ '.match', match, fields.match.choices) -%}
    {%- endif -%}
    {%- if match == 'unrouted' and (is_instance or subscription.correlate) -%}
        {%- do setting_error(
            setting ~ '.match',
            'is unrouted together with ' ~ ('kind: instance' if is_instance else 'correlate'),
            'use all or a list of groups, or remove ' ~ ('kind' if is_instance else 'correlate')
        ) -%}
    {%- endif -%}
    {%- set unlike = {'match: unrouted': match == 'unrouted', 'filter': filter is not none, 'kind: instance': is_instance} -%}
    {%- for field in unlike if is_addressable and unlike[field] -%}
        {%- do setting_error(
            setting ~ '.addressable',
            'is true together with ' ~ field,
            'remove it, and add the group {SPTransportID: ' ~ subscription.name ~ '} to match to receive addressed messages'
        ) -%}
    {%- endfor -%}

    {%- set groups = [] -%}
    {%- if match is string -%}
        {%- do groups.append([]) -%}
    {%- elif match is not none -%}
        {%- set given = [match] if match is mapping else match -%}
        {%- if given is not iterable or not given -%}
            {%- do setting_error(setting ~ '.match', 'is ' ~ ('empty' if given is iterable else match | string | tojson), example) -%}
        {%- endif -%}
        {%- for group in given -%}
            {%- set place = setting ~ '.match' ~ ('' if match is mapping else '[' ~ loop.index0 ~ ']') -%}
            {%- if group is not mapping or not group -%}
                {%- do setting_error(
                    place,
                    'is ' ~ ('empty' if group is mapping else 'not a mapping'),
                    'map properties to conditions, such as {message_type: order, amount: {ge: 1000}}, or use match: all for every message'
                ) -%}
            {%- endif -%}
            {%- set predicates = [] -%}
            {%- for name in group -%}
                {%- do predicates.extend(predicates_setting(place, name, group[name])) -%}
            {%- endfor -%}
            {%- for name in group if routing_property(place, name) != name and routing_property(place, name) in group -%}
                {%- do setting_error(
                    place ~ '.' ~ name,
                    'is another name for ' ~ routing_property(place, name) ~ ', which is also in the group',
                    'remove one of them'
                ) -%}
            {%- endfor -%}
            {%- do groups.append(predicates) -%}
        {%- endfor -%}
        {%- if not is_instance and (is_addressable or (is_addressable is none and subscription.class == 'send_port')) -%}
            {%- do groups.append([{
                'property': 'SPTransportID', 'operator': 'eq', 'ignore_case': false,
                'operands': [{'type': 'text', 'value': subscription.name}],
            }]) -%}
        {%- endif -%}
    {%- endif -%}
    {%- do return({'is_unrouted': match == 'unrouted', 'groups': groups, 'filter': filter}) -%}
{%- endmacro %}

{% macro predicates_setting(setting, name, condition) -%}
    {#-
        The conditions on one property, one per operator: [{property, operator, ignore_case, operands}]. Operands are a list of {type,
        value}. Only `in` and `not_in` have several.
    -#}
    {%- set property = routing_property(setting, name) -%}
    {#- Most conditions are a plain string. This shortcut keeps thousands of subscriptions fast. -#}
    {%- if condition is string -%}
        {%- do return([{
            'property': property, 'operator': 'eq', 'ignore_case': false, 'operands': [{'type': 'text', 'value': condition}]
        }]) -%}
    {%- endif -%}
    {%- set place = setting ~ '.' ~ name -%}
    {%- set options = ['ignore_case', 'type'] -%}
    {%- set operators = [
        'eq', 'in', 'ne', 'not_in', 'lt', 'le', 'gt', 'ge', 'exists', 'bits', 'prefix', 'suffix', 'contains', 'pattern'
    ] -%}
    {%- if condition is mapping -%}
        {%- set by_operator = condition -%}
    {%- else -%}
        {%- set by_operator = {'in' if condition is iterable else 'eq': condition} -%}
    {%- endif -%}
    {%- set type = by_operator.get('type') -%}
    {%- if type is not none -%}
        {%- do choice_setting(place ~ '.type', type, ['text', 'number', 'boolean', 'time']) -%}
    {%- endif -%}
    {%- set ignore_case = by_operator.get('ignore_case') is not none
        and boolean_setting(place ~ '.ignore_case', by_operator.ignore_case) -%}
    {%- set predicates = [] -%}
    {%- for operator in by_operator if operator not in options -%}
        {%- if operator not in operators -%}
            {#- The names that other systems use. -#}
            {%- set nearest = {
                'gte': 'ge', 'lte': 'le', 'neq': 'ne', 'nin': 'not_in', 'regex': 'pattern'
            }.get(operator, nearest_name(operator, operators + options)) -%}
            {%- do setting_error(
                place,
                'has an unknown operator ' ~ operator ~ ('; did you mean ' ~ nearest ~ '?' if nearest else ''),
                'use one of ' ~ (operators + options) | join(', ')
            ) -%}
        {%- endif -%}
        {%- set value = by_operator[operator] -%}
        {%- set where = place ~ ('.' ~ operator if condition is mapping else '') -%}
        {%- if operator in ['in', 'not_in'] -%}
            {%- if value is string or value is mapping or value is not iterable or not value -%}
                {%- do setting_error(
                    where,
                    'is ' ~ ('empty' if value is iterable and not value else 'not a list'),
                    'use a list of values, such as [eu, us]'
                    ~ (', or use exists: false to match messages without the property' if value is none else '')
                ) -%}
            {%- endif -%}
            {%- set operands = [] -%}
            {%- for one in value -%}
                {%- set operand = _operand_setting(where ~ '[' ~ loop.index0 ~ ']', operator, one, type) -%}
                {%- if operand not in operands -%}{%- do operands.append(operand) -%}{%- endif -%}
            {%- endfor -%}
            {#- A value that is not a number never differs from a number. In a mixed list, not_in would hold for numbers only. -#}
            {%- set kinds = operands | map(attribute='type') | unique | list -%}
            {%- if kinds | length > 1 -%}
                {%- do setting_error(
                    where,
                    'has a ' ~ kinds | join(' and a ') ~ ', but a property is compared as one type',
                    "use values of one type, such as [eu, us], [1, 2] or ['eu', '5'], or add type: text next to "
                    ~ ('it' if condition is mapping else 'in: [...]') ~ ' to compare all values as text'
                ) -%}
            {%- endif -%}
        {%- else -%}
            {%- set operands = [_operand_setting(where, operator, value, type)] -%}
        {%- endif -%}
        {%- do predicates.append({
            'property': property,
            'operator': operator,
            'ignore_case': ignore_case and operands | selectattr('type', 'equalto', 'text') | list | length > 0,
            'operands': operands,
        }) -%}
    {%- endfor -%}
    {%- if not predicates -%}
        {%- do setting_error(
            place,
            'has no condition',
            'use a value, a list of values, or operators such as {ge: 5, lt: 7}: ' ~ operators | join(', ')
        ) -%}
    {%- endif -%}
    {%- do return(predicates) -%}
{%- endmacro %}

{% macro _operand_setting(setting, operator, value, type) -%}
    {#-
        The value that a property is compared with: {type, value}, with the value as text. The type is the YAML type unless `type` is given.
        `check_subscriptions` lets Spark check times and patterns.
    -#}
    {%- if value is none -%}
        {%- do setting_error(
            setting, 'is null, which cannot be compared', 'use a value, or use exists: false to match messages without the property'
        ) -%}
    {%- elif value is mapping or (value is iterable and value is not string) -%}
        {%- do setting_error(
            setting, 'is a ' ~ ('mapping' if value is mapping else 'list'), 'use one value, or put a list of values under in or not_in'
        ) -%}
    {%- endif -%}
    {%- if operator == 'exists' -%}
        {%- do return({'type': 'boolean', 'value': 'true' if boolean_setting(setting, value) else 'false'}) -%}
    {%- elif operator == 'bits' -%}
        {%- do return({'type': 'number', 'value': integer_setting(setting, value, {'least': 0}) | string}) -%}
    {%- elif operator in ['prefix', 'suffix', 'contains', 'pattern'] -%}
        {%- if value is not string or (type or 'text') != 'text' -%}
            {%- do setting_error(
                setting,
                'is ' ~ (value | string | tojson ~ ', which is not a string' if value is not string else 'set with type: ' ~ type),
                'use a string of type text, and put numbers in quotes'
            ) -%}
        {%- endif -%}
        {%- do return({'type': 'text', 'value': value}) -%}
    {%- endif -%}

    {%- if value is string -%}
        {%- set own, text = 'text', value -%}
    {%- elif value is boolean -%}
        {%- set own, text = 'boolean', value | string | lower -%}
    {%- elif value is number -%}
        {%- set own, text = 'number', value | string -%}
        {%- if value is float and modules.re.sub('[eE].*|[^0-9]', '', text).strip('0') | length > 15 -%}
            {%- do setting_error(
                setting,
                'is ' ~ text ~ ', but YAML does not keep more than 15 digits of a fraction exactly',
                'put the number in quotes, and set type: ' ~ (type or 'number')
            ) -%}
        {%- endif -%}
    {%- else -%}
        {%- set own, text = 'time', value.isoformat() -%}
    {%- endif -%}
    {%- set type = type or own -%}
    {%- if type == 'number' -%}
        {%- set text = plain_decimal(text) -%}
        {%- if text is none -%}
            {%- do setting_error(
                setting,
                'is ' ~ value | string | tojson ~ ', which is not a number',
                'use a decimal with at most 20 digits before the point and 18 after it, or set type: text to compare it as text'
            ) -%}
        {%- endif -%}
    {%- elif type == 'boolean' -%}
        {%- set text = text | lower -%}
        {%- if text not in ['true', 'false'] -%}
            {%- do setting_error(setting, 'is ' ~ text | tojson, 'use true or false, or set another type') -%}
        {%- endif -%}
    {%- endif -%}
    {%- do return({'type': type, 'value': text}) -%}
{%- endmacro %}

{% macro routing_property(setting, name) -%}
    {#- Normalizes the name of a routing property: a canonical column, `entity` or a property. Some BizTalk names are accepted too. -#}
    {%- if name is not string or not name -%}
        {%- do setting_error(
            setting,
            'has the name ' ~ name | string | lower | tojson ~ ', which is not a string',
            'use the name of a property, and put numbers and words such as no and on in quotes'
        ) -%}
    {%- endif -%}
    {%- if name in ['body', 'properties', 'parts'] -%}
        {%- do setting_error(
            setting,
            'has the name ' ~ name ~ ', which cannot be used for routing',
            'use a property, entity, or one of ' ~ canonical_columns() | reject('in', ['body', 'properties', 'parts']) | join(', ')
        ) -%}
    {%- endif -%}
    {%- do return({
        'BTS.MessageType': 'message_type', 'BTS.ReceivePortName': 'entity',
        'BTS.InboundTransportLocation': 'file_path', 'BTS.MessageID': 'message_id',
    }.get(name, name)) -%}
{%- endmacro %}
