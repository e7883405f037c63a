{% macro routing_setting(setting, entry, key_type, key_parts, table) -%}
    {#- The fields that control how a single message is read, routed and formatted, checked, with their defaults. -#}
    {%- set outlets = outlets_setting(setting ~ '.outlets', entry.get('outlets'), table.ruleset.outlets) -%}
    {%- set outlink = outlink_setting(setting, entry, outlets) -%}

    {%- set time_pattern = entry.get('time_pattern') -%}
    {%- if time_pattern is not none and key_type != 'time' -%}
        {%- do setting_error(setting ~ '.time_pattern', 'is set for key_type ' ~ key_type, 'remove it, or set key_type: time') -%}
    {%- elif time_pattern is not none and (time_pattern is not string or not time_pattern.strip()) -%}
        {%- do setting_error(
            setting ~ '.time_pattern',
            'is ' ~ time_pattern | tojson,
            'use a Spark datetime pattern such as yyyy-MM-dd HH:mm:ss, or remove it for ISO 8601 keys'
        ) -%}
    {%- endif -%}
    {%- set acknowledge = entry.get('acknowledge', 'on_exit') -%}
    {%- if acknowledge not in table.ruleset.acknowledge.choices -%}
        {%- do setting_error(
            setting ~ '.acknowledge',
            'is ' ~ acknowledge | tojson,
            'use on_hold (acknowledge when the message is held) or on_exit (when it reaches an outlet)'
        ) -%}
    {%- endif -%}

    {%- do return({
        'outlink': outlink,
        'time_pattern': time_pattern,
        'key_substitution': key_substitution_setting(setting ~ '.key_substitution', entry.get('key_substitution'), key_parts),
        'max_ahead_us': duration_us(setting ~ '.max_ahead', entry.max_ahead) if entry.get('max_ahead') is not none else none,
        'set_properties': _set_properties_setting(setting ~ '.set_properties', entry.get('set_properties')),
        'format': _format_setting(setting ~ '.format', entry.get('format'), table['format']),
        'acknowledge': acknowledge,
        'summary': names_setting(setting ~ '.summary', entry.get('summary')) if 'summary' in entry else none,
        'mask': names_setting(setting ~ '.mask', entry.get('mask')),
        'outlets': outlets,
        'capacity': capacity_setting(setting ~ '.capacity', entry.get('capacity'), table.ruleset.capacity),
        'partition': capacity_setting(setting ~ '.partition', entry.get('partition'), table.ruleset.partition),
    }) -%}
{%- endmacro %}

{% macro match_setting(setting, value, fields) -%}
    {#- Lists of pattern groups. A list matches if all patterns of any one group match. -#}
    {%- set match = {}.fromkeys(fields, []) -%}
    {%- if value is none -%}
        {%- do return(match) -%}
    {%- endif -%}
    {%- if value is not mapping -%}
        {%- do setting_error(setting, 'is not a mapping', 'use a mapping with any of ' ~ match | join(', ')) -%}
    {%- endif -%}
    {%- for field in value -%}
        {%- if field not in match -%}
            {%- do unknown_name_error(setting, field, match | list) -%}
        {%- endif -%}
        {%- set groups = value[field] -%}
        {%- if groups is string or groups is mapping or groups is not iterable -%}
            {%- do setting_error(
                setting ~ '.' ~ field,
                'is not a list',
                'use a list of groups'
                ~ (
                    ', each a mapping from property to regular expression' if field in ['properties', 'not_properties']
                    else ', each a list of regular expressions'
                )
            ) -%}
        {%- endif -%}
        {%- for group in groups -%}
            {%- if field in ['properties', 'not_properties'] -%}
                {%- if group is not mapping or not group -%}
                    {%- do setting_error(
                        setting ~ '.' ~ field ~ '[' ~ loop.index0 ~ ']',
                        'is not a mapping',
                        "map each property to a regular expression, such as {type: '^order$'}"
                    ) -%}
                {%- endif -%}
            {%- elif group is string or group is mapping or group is not iterable or not group -%}
                {%- do setting_error(
                    setting ~ '.' ~ field ~ '[' ~ loop.index0 ~ ']',
                    'is not a list',
                    "use a list of regular expressions, such as ['urgent']"
                ) -%}
            {%- endif -%}
            {%- if none in (group.values() if group is mapping else group) -%}
                {%- do setting_error(
                    setting ~ '.' ~ field ~ '[' ~ loop.index0 ~ ']',
                    'has an empty pattern',
                    "use a regular expression. To match every value, including an empty one, write ''"
                ) -%}
            {%- endif -%}
        {%- endfor -%}
        {%- do match.update({field: groups}) -%}
    {%- endfor -%}
    {%- do return(match) -%}
{%- endmacro %}

{% macro _format_setting(setting, value, fields) -%}
    {#-
        The operations that are applied in order to an outgoing message: {field (body, message_type or a property), template (the new value;
        by default the old one), substitution (one, or a list that is applied in order)}.
    -#}
    {%- if value is none -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- set form = 'use a list of operations such as [{field: body, template: "##region##: ##body##"}, {field: region,'
        ' substitution: s/ //g}]' -%}
    {%- if value is string or value is mapping or value is not iterable -%}
        {%- do setting_error(setting, 'is not a list', form) -%}
    {%- endif -%}
    {%- set operations = [] -%}
    {%- for operation in value -%}
        {%- set name = setting ~ '[' ~ loop.index0 ~ ']' -%}
        {%- if operation is not mapping -%}
            {%- do setting_error(name, 'is not a mapping', form) -%}
        {%- endif -%}
        {%- for field in operation if field not in fields -%}
            {%- do unknown_name_error(name, field, fields | list) -%}
        {%- endfor -%}
        {%- set field = operation.get('field') -%}
        {%- if field is not string or not field or (field in canonical_columns() and field not in ['body', 'message_type']) -%}
            {%- do setting_error(
                name ~ '.field',
                'is ' ~ field | tojson,
                'use body, message_type or the name of a property. The other columns identify the message and cannot be changed'
            ) -%}
        {%- endif -%}
        {%- set substitutions = operation.get('substitution') -%}
        {%- set substitutions = [] if substitutions is none
            else [substitutions] if substitutions is string or substitutions is not iterable else substitutions -%}
        {%- if operation.get('template') is none and not substitutions -%}
            {%- do setting_error(
                name, 'has neither template nor substitution', 'add a template, a substitution or both'
            ) -%}
        {%- endif -%}
        {%- set checked = [] -%}
        {%- for substitution in substitutions -%}
            {%- do checked.append(substitution_setting(name ~ '.substitution', substitution)) -%}
        {%- endfor -%}
        {%- do operations.append({
            'field': field,
            'template': _text_template_setting(name ~ '.template', operation.template) if operation.get('template') is not none else none,
            'substitutions': checked,
        }) -%}
    {%- endfor -%}
    {%- do return(operations) -%}
{%- endmacro %}

{% macro _set_properties_setting(setting, value) -%}
    {#- Properties that are set on exit: {name: template}; a template may be plain text. -#}
    {%- if value is none -%}
        {%- do return({}) -%}
    {%- endif -%}
    {%- if value is not mapping -%}
        {%- do setting_error(
            setting, 'is not a mapping', 'map each property to a template, such as {route: "##region##/##message_type##"}'
        ) -%}
    {%- endif -%}
    {%- for name in value -%}
        {%- do _text_template_setting(setting ~ '.' ~ name, value[name]) -%}
    {%- endfor -%}
    {%- do return(value) -%}
{%- endmacro %}

{% macro substitution_setting(setting, value) -%}
    {#-
        Translates a Perl substitution, s/regex/replacement/ with the flags g and i, for Java: {text, pattern, replacement, group (the
        highest group that the replacement uses)}. Without g, only the first match is replaced. To get that from replaceAll, the pattern
        captures the text before the first match in one group and the match in another. This shifts group numbers by two.
    -#}
    {%- set form = 'use s/regular expression/replacement/, such as s/^0//. Add g to replace every match, and i to ignore case' -%}
    {%- set parts = modules.re.fullmatch('(?s)s([^\\w\\s\\\\])((?:\\\\.|(?!\\1).)*)\\1((?:\\\\.|(?!\\1).)*)\\1(\\w*)', value)
    if value is string
        else none -%}
    {%- if not parts -%}
        {%- do setting_error(setting, 'is ' ~ value | tojson, form) -%}
    {%- endif -%}
    {%- if not parts.group(2) -%}
        {%- do setting_error(setting, 'is ' ~ value | tojson ~ ', which has an empty pattern', form) -%}
    {%- endif -%}
    {%- set flags = parts.group(4) -%}
    {%- if modules.re.search('[^gi]', flags) -%}
        {%- do setting_error(
            setting,
            'is ' ~ value | tojson ~ ', with the flags ' ~ flags,
            form ~ '. For anything else, use an expression in resequencer__columns'
        ) -%}
    {%- endif -%}
    {%- set shift = 0 if 'g' in flags else 2 -%}

    {%- set pattern = [] -%}
    {%- for token in modules.re.findall('(?s)\\\\.|[^\\\\]+', parts.group(2)) -%}
        {%- do pattern.append('\\' ~ (token[1:] | int + shift) if modules.re.fullmatch('\\\\[1-9]', token) else token) -%}
    {%- endfor -%}
    {%- set pattern = ('(?i)' if 'i' in flags else '') ~ ('\\A([\\s\\S]*?)(' if shift else '') ~ pattern | join ~ (')' if shift else '') -%}

    {%- set replacement = ['$1' if shift else ''] -%}
    {%- set groups = [0] -%}
    {%- set after = namespace(group=false) -%}
    {%- for token in modules.re.findall('(?s)\\\\.|\\$\\d+|\\$\\{\\d+\\}|\\$&|.', parts.group(3)) -%}
        {%- set group = modules.re.fullmatch('\\\\(\\d)|\\$(\\d+)|\\$\\{(\\d+)\\}', token) -%}
        {%- if token == '$&' -%}
            {%- do replacement.append('$' ~ shift) -%}
        {%- elif group -%}
            {%- set number = (group.group(1) or group.group(2) or group.group(3)) | int + shift -%}
            {%- do groups.append(number) -%}
            {%- do replacement.append('$' ~ number) -%}
        {%- else -%}
            {%- set literal = {'\\n': '\n', '\\t': '\t', '\\r': '\r'}.get(token, token[1:] if token | length == 2 else token) -%}
            {#- Java would read a digit after a group number as part of that number. -#}
            {%- do replacement.append(
                '\\' ~ literal if literal in ['\\', '$'] or (after.group and literal in '0123456789') else literal
            ) -%}
        {%- endif -%}
        {%- set after.group = group or token == '$&' -%}
    {%- endfor -%}
    {%- do return({'text': value, 'pattern': pattern, 'replacement': replacement | join, 'group': groups | max}) -%}
{%- endmacro %}

{% macro template_setting(setting, value, may_be_empty=false) -%}
    {#- A template: text with ##name## for a property or a canonical column. -#}
    {%- if value is not string -%}
        {%- do setting_error(
            setting, 'is ' ~ value | tojson, 'use text with ##name## for properties and columns, such as ##sequence_number##'
        ) -%}
    {%- endif -%}
    {%- do _check_template_names(setting, value) -%}
    {%- if not (may_be_empty and value == '') and not modules.re.search('##[^#]+##', value) -%}
        {%- do setting_error(
            setting,
            'is ' ~ value | tojson ~ ', which is the same for every message',
            'use text with ##name## for properties and columns, such as ##sequence_number##'
        ) -%}
    {%- endif -%}
    {%- do return(value) -%}
{%- endmacro %}

{% macro _text_template_setting(setting, value) -%}
    {#- A template for outgoing messages, which may be plain text. -#}
    {%- if value is not string -%}
        {%- do setting_error(setting, 'is ' ~ value | tojson, 'use text, with ##name## for a property or a canonical column') -%}
    {%- endif -%}
    {%- do _check_template_names(setting, value) -%}
    {%- do return(value) -%}
{%- endmacro %}

{% macro _check_template_names(setting, value) -%}
    {#- Checks that every ## in a template is closed and encloses a name. -#}
    {%- if '##' in modules.re.sub('##[^#]+##', '', value) -%}
        {%- do setting_error(
            setting,
            'is ' ~ value | tojson ~ ', which has an unmatched ## or an empty name',
            'use text with ##name## for properties and columns, such as ##sequence_number##'
        ) -%}
    {%- endif -%}
{%- endmacro %}
