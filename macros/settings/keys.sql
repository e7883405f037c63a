{% macro key_setting(setting, value) -%}
    {#- The key's templates: one, or the two of a composite key. -#}
    {%- if value is string or value is mapping or value is not iterable -%}
        {%- do return([template_setting(setting, value)]) -%}
    {%- endif -%}
    {%- if value | length not in [1, 2] -%}
        {%- do setting_error(setting, 'is a list of ' ~ value | length, 'use one template, or a list of two for a key of two parts') -%}
    {%- endif -%}
    {%- set templates = [] -%}
    {%- for template in value -%}
        {%- do templates.append(template_setting(setting ~ '[' ~ loop.index0 ~ ']', template)) -%}
    {%- endfor -%}
    {%- do return(templates) -%}
{%- endmacro %}

{% macro order_setting(setting, value, is_composite, rule) -%}
    {#- The sort order of each part of a key. A single order applies to both parts. -#}
    {%- set orders = [value or 'ascending'] if value is string or value is mapping or value is not iterable else value -%}
    {%- if orders is not sameas value -%}
        {%- do choice_setting(setting, orders[0], rule.choices) -%}
        {%- do return(orders) -%}
    {%- endif -%}
    {%- if not is_composite or orders | length != 2 -%}
        {%- do setting_error(
            setting,
            'is a list of ' ~ orders | length ~ ' for a key of ' ~ ('two parts' if is_composite else 'one part'),
            'use ascending or descending'
            ~ (', or a list of two, such as [ascending, descending]' if is_composite else ', or set key to a list of two')
        ) -%}
    {%- endif -%}
    {%- for order in orders -%}
        {%- do choice_setting(setting ~ '[' ~ loop.index0 ~ ']', order, rule.choices) -%}
    {%- endfor -%}
    {%- do return(orders | list) -%}
{%- endmacro %}

{% macro key_substitution_setting(setting, value, parts) -%}
    {#- One substitution per part of a key, or none for a part without one. A single substitution applies to all parts. -#}
    {%- set is_list = value is not string and value is not mapping and value is iterable -%}
    {%- if is_list and (parts == 1 or value | length != 2) -%}
        {%- do setting_error(
            setting,
            'is a list of ' ~ value | length ~ ' for a key of ' ~ ('two parts' if parts == 2 else 'one part'),
            'use s/regular expression/replacement/'
            ~ (', or a list of two with one for each part (null for no substitution)' if parts == 2 else ', or set key to a list of two')
        ) -%}
    {%- endif -%}
    {%- set checked = [] -%}
    {%- for substitution in (value if is_list else []) -%}
        {%- do checked.append(
            substitution_setting(setting ~ '[' ~ loop.index0 ~ ']', substitution) if substitution is not none else none
        ) -%}
    {%- endfor -%}
    {%- do return(checked if is_list else [substitution_setting(setting, value) if value is not none else none] * parts) -%}
{%- endmacro %}

{% macro link_setting(setting, entry, key_type, is_composite) -%}
    {#-
        The fields of linked messages, which name their own predecessor (docs/ordering-options.md):
          linked_by  span_to (a message covers a range of numbers), previous (it names the preceding key), or none
          link       the template of that number
    -#}
    {%- set fields = [] -%}
    {%- for name in ['span_to', 'previous'] if entry.get(name) is not none -%}{%- do fields.append(name) -%}{%- endfor -%}
    {%- if fields | length == 0 -%}{%- do return({'linked_by': none, 'link': none}) -%}{%- endif -%}
    {%- set field = fields[0] -%}
    {%- set place = setting ~ '.' ~ field -%}
    {%- if fields | length > 1 -%}
        {%- do setting_error(
            setting ~ '.previous',
            'is set together with span_to, which already determines the previous message',
            'remove it, or remove span_to'
        ) -%}
    {%- endif -%}
    {%- if key_type != 'sequence' or entry.get('session_timeout') is not none -%}
        {%- do setting_error(
            place,
            'is set for ' ~ ('key_type ' ~ key_type if key_type != 'sequence' else 'session_timeout'),
            'remove it, because only key_type sequence without session_timeout has consecutive numbers'
        ) -%}
    {%- endif -%}
    {%- if is_composite -%}
        {%- do setting_error(place, 'is set together with a key of two parts', 'remove it, or use a key of one part') -%}
    {%- endif -%}
    {%- set descends = field == 'span_to' and entry.get('order') == 'descending' -%}
    {%- set unlike = {
        'step': (entry.get('step', 1) != 1, 'so a linked number might not be a multiple of the step'),
        'order: descending': (descends, 'but a span always counts up'),
        'wrap_at': (
            field == 'previous' and entry.get('wrap_at') is not none, 'so the number of wraps within a gap would be unknown'
        ),
        'on_gap: stand_in': (entry.get('on_gap') == 'stand_in', 'but the number of missing messages in a gap is unknown'),
        'on_gap: suspend': (entry.get('on_gap') == 'suspend', 'but no action can name the missing messages'),
        'hold': (entry.get('hold') is not none, 'which releases nothing until the sequence is complete'),
        'duplicates': (entry.get('duplicates', 'bypass') != 'bypass', 'but messages that cover the same numbers need not be duplicates'),
        'start_after': (entry.get('start_after') is not none, 'which delays the start of a sequence'),
        'session_size': (entry.get('session_size') is not none, 'which can release messages early'),
        'bake_time: auto': (entry.get('bake_time') == 'auto', 'but the number of a message does not show how late it was'),
        'restart.repeat': (
            field == 'span_to' and entry.get('restart') is mapping and entry.restart.get('repeat') | string | lower == 'true',
            'but equal keys need not be duplicates'
        ),
        'reopen_after': (entry.get('reopen_after') is not none, 'but the list of received messages is not stored'),
        'expire_after': (entry.get('expire_after') is not none, 'which would end an epoch that has held messages'),
        'on_failure: terminate': (entry.get('on_failure') == 'terminate', 'which would end an epoch that has held messages'),
    } -%}
    {%- for name, why in unlike.items() if why[0] -%}
        {%- do setting_error(place, 'is set together with ' ~ name ~ ', ' ~ why[1], 'remove it, or remove ' ~ name) -%}
    {%- endfor -%}
    {%- do return({'linked_by': field, 'link': template_setting(place, entry[field])}) -%}
{%- endmacro %}

{% macro arrival_setting(setting, entry) -%}
    {#- With key_type: arrival, messages are released in order of arrival. Rejects the fields that control ordering or waiting. -#}
    {%- set unlike = {
        'key': 'which orders by arrival only', 'key_substitution': 'which has no key',
        'bake_time': 'which never waits', 'session_timeout': 'which never waits', 'order': 'which always uses the order of arrival',
        'duplicates': 'which has no duplicates',
    } -%}
    {%- for field in unlike if entry.get(field) is not none -%}
        {%- do setting_error(
            setting ~ '.' ~ field, 'is set for key_type arrival, ' ~ unlike[field], 'remove it, or use another key_type'
        ) -%}
    {%- endfor -%}
{%- endmacro %}
