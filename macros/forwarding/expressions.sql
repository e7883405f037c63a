{% macro parse_forwarding_expression(source, tokens) -%}
    {#-
        Translates a Service Bus expression or condition to SQL: {kind, sql}, or {kind, whole, real} for a number. The kinds are condition,
        property (a string that may hold a number), text, number, boolean, time and unknown (NULL). It uses Dijkstra's shunting yard, with
        one stack of values and one of operators, so nesting has no limit. forwarding_tokens describes `source` and `tokens`.
    -#}
    {%- set binds = {
        'or': 1, 'and': 2, 'not': 3, 'like': 4, 'not like': 4, '=': 4, '<>': 4, '!=': 4, '<': 4, '<=': 4, '>': 4, '>=': 4,
        'escape': 5, '+': 6, '-': 6, '*': 7, '/': 7, '%': 7,
    } -%}
    {%- set nodes = [] -%}
    {%- set operators = [] -%}
    {%- set state = namespace(has_value=false) -%}
    {%- for token in tokens -%}
        {%- set sign = modules.re.sub('\\s+', ' ', token.text | lower) -%}
        {%- if not state.has_value -%}
            {%- set state.has_value = token.kind in ['text', 'number', 'constant', 'property'] -%}
            {%- if token.kind == 'text' -%}
                {%- set constant = token.text[1:-1].replace("''", "'") -%}
                {%- do nodes.append({'kind': 'text', 'sql': sql_text(constant), 'constant': constant}) -%}
            {%- elif token.kind == 'number' -%}
                {%- set is_whole = modules.re.fullmatch('[0-9]+', token.text) -%}
                {%- if is_whole and token.text | int > 9223372036854775807 -%}
                    {%- do forwarding_error(
                        source,
                        token.at,
                        'this whole number is too large',
                        'use at most 9223372036854775807, or add a decimal point to make it a double'
                    ) -%}
                {%- endif -%}
                {%- do nodes.append({
                    'kind': 'number',
                    'whole': 'cast(' ~ sql_text(token.text) ~ ' as bigint)' if is_whole else none,
                    'real': 'cast(' ~ sql_text(token.text) ~ ' as double)',
                }) -%}
            {%- elif token.kind == 'constant' -%}
                {%- do nodes.append({'kind': 'unknown' if sign == 'null' else 'boolean', 'sql': sign}) -%}
            {%- elif token.kind == 'property' -%}
                {%- do nodes.append(property_node(source, token.scope, token.name, token.at)) -%}
            {%- elif token.kind == 'function' -%}
                {%- set name = sign.rstrip(' (') -%}
                {%- if name == 'newid' -%}
                    {%- do forwarding_error(
                        source,
                        token.at,
                        'newid() returns a new value each time, but the same messages must give the same result in every run',
                        'use sys.MessageId or another property'
                    ) -%}
                {%- elif name not in ['exists', 'property', 'p'] -%}
                    {%- do forwarding_error(
                        source, token.at, 'there is no function ' ~ name, 'use EXISTS(name), property(text) or p(text)'
                    ) -%}
                {%- endif -%}
                {%- do operators.append({'sign': 'exists' if name == 'exists' else 'property', 'binds': -1, 'at': token.at}) -%}
            {%- elif sign in ['(', 'not', '+', '-'] -%}
                {%- do operators.append({'sign': sign, 'binds': {'(': -1, 'not': 3}.get(sign, 8), 'at': token.at, 'is_prefix': true}) -%}
            {%- else -%}
                {%- do forwarding_error(
                    source,
                    token.at,
                    'a value is missing before this',
                    "add a property, a constant such as 'x', 1 or TRUE, or an expression in parentheses"
                ) -%}
            {%- endif -%}
        {%- elif sign in binds and sign != 'not' and token.kind in ['operator', 'like', 'word'] -%}
            {%- do _apply_operators(source, nodes, operators, binds[sign]) -%}
            {%- do operators.append({'sign': sign, 'binds': binds[sign], 'at': token.at, 'is_prefix': false}) -%}
            {%- set state.has_value = false -%}
        {%- elif token.kind == 'test' -%}
            {%- do _apply_operators(source, nodes, operators, 5) -%}
            {%- set node = nodes.pop() -%}
            {%- if not node.name -%}
                {%- do forwarding_error(source, token.at, sign | upper ~ ' needs a property', 'write name ' ~ sign | upper) -%}
            {%- endif -%}
            {%- do nodes.append({'kind': 'condition', 'sql': '(' ~ node.sql ~ ' ' ~ sign ~ ')'}) -%}
        {%- elif token.kind == 'list' -%}
            {%- do _apply_operators(source, nodes, operators, 5) -%}
            {%- do operators.append({
                'sign': 'in', 'is_not': sign.startswith('not'), 'binds': -1, 'at': token.at, 'left': nodes.pop(), 'choices': [],
            }) -%}
            {%- set state.has_value = false -%}
        {%- elif sign in [',', ')'] -%}
            {%- do _apply_operators(source, nodes, operators, 0) -%}
            {%- if not operators or (sign == ',' and operators[-1].sign != 'in') -%}
                {%- do forwarding_error(
                    source,
                    token.at,
                    'this has no matching opening parenthesis',
                    'balance the parentheses, and use commas only in the list of an IN'
                ) -%}
            {%- endif -%}
            {%- set open = operators[-1] -%}
            {%- set node = nodes[-1] -%}
            {%- if open.sign != '(' and (node.kind in ['condition', 'pattern'] or (open.left or {}).kind in ['condition', 'pattern']) -%}
                {%- do forwarding_error(
                    source, open.at, open.sign | upper ~ ' needs values', 'use properties, constants or calculations'
                ) -%}
            {%- elif open.sign == 'in' -%}
                {%- do open.choices.append(_comparison_node('=', open.left, nodes.pop()).sql) -%}
                {%- if sign == ')' -%}
                    {%- do nodes.append({
                        'kind': 'condition', 'sql': '(' ~ ('not ' if open.is_not) ~ '(' ~ open.choices | join(' or ') ~ '))'
                    }) -%}
                {%- endif -%}
            {%- elif open.sign == 'exists' -%}
                {%- if not node.name -%}
                    {%- do forwarding_error(source, open.at, 'EXISTS needs a property', 'write EXISTS(name)') -%}
                {%- endif -%}
                {%- do nodes.append({'kind': 'condition', 'sql': nodes.pop().exists}) -%}
            {%- elif open.sign == 'property' -%}
                {%- if node.kind not in ['property', 'text'] -%}
                    {%- do forwarding_error(
                        source,
                        open.at,
                        'the name of a property must be a string',
                        "write property('name'), or property(name) if another property holds the name"
                    ) -%}
                {%- endif -%}
                {%- do nodes.append({'kind': 'property', 'sql': property_by_name(nodes.pop().sql, source.prefix ~ 'properties')}) -%}
            {%- endif -%}
            {%- if sign == ',' -%}
                {%- set state.has_value = false -%}
            {%- else -%}
                {%- do operators.pop() -%}
            {%- endif -%}
        {%- else -%}
            {%- do forwarding_error(
                source, token.at, 'an operator is missing before this', 'add AND, OR, a comparison, LIKE, IN, IS NULL or one of + - * / %'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- if not state.has_value -%}
        {%- do forwarding_error(
            source,
            tokens[-1].at + tokens[-1].text | length,
            'a value is missing',
            "add a property, a constant such as 'x', 1 or TRUE, or an expression in parentheses"
        ) -%}
    {%- endif -%}
    {%- do _apply_operators(source, nodes, operators, 0) -%}
    {%- if operators -%}
        {%- do forwarding_error(source, operators[-1].at, 'this parenthesis is not closed', 'add the closing parenthesis') -%}
    {%- endif -%}
    {%- do return(nodes[0]) -%}
{%- endmacro %}

{% macro _apply_operators(source, nodes, operators, binds) -%}
    {#-
        Applies the operators on top of the stack that bind at least as strongly as `binds`. It stops at an open parenthesis, which binds at
        -1. Both stacks are changed in place.
    -#}
    {%- for _ in operators | list -%}
        {%- if operators and operators[-1].binds >= binds -%}
            {%- set operator = operators.pop() -%}
            {%- set sign = operator.sign -%}
            {%- set right = nodes.pop() -%}
            {%- set left = nodes.pop() if not operator.is_prefix else none -%}
            {%- set kinds = [right.kind] if left is none else [left.kind, right.kind] -%}
            {%- if sign in ['and', 'or', 'not'] -%}
                {%- if kinds | reject('equalto', 'condition') | list -%}
                    {%- do forwarding_error(
                        source,
                        operator.at,
                        sign | upper ~ ' needs conditions',
                        "use comparisons such as name = 'x', EXISTS(name), name = TRUE"
                    ) -%}
                {%- endif -%}
                {%- set before = left.sql ~ ' ' if left is not none else '' -%}
                {%- set node = {'kind': 'condition', 'sql': '(' ~ before ~ sign ~ ' ' ~ right.sql ~ ')'} -%}
            {%- elif 'condition' in kinds or left.kind == 'pattern' or (right.kind == 'pattern' and not sign.endswith('like')) -%}
                {%- do forwarding_error(
                    source,
                    operator.at,
                    sign | upper ~ ' needs values',
                    'use properties, constants or calculations. Use ESCAPE only once, and only after LIKE'
                ) -%}
            {%- elif sign == 'escape' -%}
                {%- if right.constant | default('') | length != 1 -%}
                    {%- do forwarding_error(
                        source, operator.at, 'ESCAPE needs one character', "use a string of one character, such as '\\'"
                    ) -%}
                {%- endif -%}
                {%- set node = {'kind': 'pattern', 'sql': _like_pattern(node_as_text(left), right.constant)} -%}
            {%- elif sign.endswith('like') -%}
                {%- set pattern = right.sql if right.kind == 'pattern' else _like_pattern(node_as_text(right), none) -%}
                {%- set node = {'kind': 'condition', 'sql': '(' ~ node_as_text(left) ~ ' ' ~ sign ~ ' ' ~ pattern ~ ')'} -%}
            {%- elif left is none -%}
                {%- set zero = {'kind': 'number', 'whole': 'cast(0 as bigint)', 'real': 'cast(0 as double)'} -%}
                {%- set node = _node_as_number(right) if sign == '+' else _arithmetic_node('-', zero, right) -%}
            {%- elif sign in ['+', '-', '*', '/', '%'] -%}
                {%- set node = _arithmetic_node(sign, left, right) -%}
            {%- else -%}
                {%- set node = _comparison_node(sign, left, right) -%}
            {%- endif -%}
            {%- do nodes.append(node) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _arithmetic_node(sign, left, right) -%}
    {#-
        Arithmetic on two values, as in C#. Adding to a string concatenates, and dividing whole numbers gives a whole number. Two properties
        are strings; a property with a number is a number. An overflow gives a double, and division by zero gives null.
    -#}
    {%- set kinds = [left.kind, right.kind] -%}
    {%- if sign == '+' and 'unknown' not in kinds and ('text' in kinds or ('property' in kinds and 'number' not in kinds)) -%}
        {%- do return({'kind': 'text', 'sql': 'concat(' ~ node_as_text(left) ~ ', ' ~ node_as_text(right) ~ ')'}) -%}
    {%- endif -%}
    {%- set left = _node_as_number(left) -%}
    {%- set right = _node_as_number(right) -%}
    {%- set divisor = 'nullif(' ~ right.real ~ ', 0)' if sign in ['/', '%'] else right.real -%}
    {%- set number = {'kind': 'number', 'whole': none, 'real': '(' ~ left.real ~ ' ' ~ sign ~ ' ' ~ divisor ~ ')'} -%}
    {%- if left.whole is not none and right.whole is not none -%}
        {%- if sign == '/' -%}
            {#- The lowest bigint divided by -1 overflows. -#}
            {%- do number.update({
                'whole': '(case when ' ~ right.whole ~ ' = -1 then try_subtract(0, ' ~ left.whole ~ ') else ' ~ left.whole
                    ~ ' div nullif(' ~ right.whole ~ ', 0) end)'
            }) -%}
        {%- elif sign == '%' -%}
            {%- do number.update({'whole': '(' ~ left.whole ~ ' % nullif(' ~ right.whole ~ ', 0))'}) -%}
        {%- else -%}
            {%- set function = {'+': 'try_add', '-': 'try_subtract', '*': 'try_multiply'}[sign] -%}
            {%- do number.update({'whole': function ~ '(' ~ left.whole ~ ', ' ~ right.whole ~ ')'}) -%}
        {%- endif -%}
        {%- if sign == '/' -%}
            {%- do number.update({'real': 'coalesce(cast(' ~ number.whole ~ ' as double), ' ~ number.real ~ ')'}) -%}
        {%- endif -%}
    {%- endif -%}
    {%- do return(number) -%}
{%- endmacro %}

{% macro _comparison_node(sign, left, right) -%}
    {#-
        The condition node that compares two values. Its SQL is null (unknown) if their kinds cannot be compared, or if a string does not
        convert to the other kind. Two properties are compared as strings, but < and > compare them as numbers if both are numbers.
    -#}
    {%- set kinds = [left.kind, right.kind] -%}
    {%- set sign = {'!=': '<>'}.get(sign, sign) -%}
    {%- set others = kinds | reject('in', ['property', 'text']) | unique | list -%}
    {%- set sql = 'cast(null as boolean)' -%}
    {%- if not others -%}
        {%- set sql = left.sql ~ ' ' ~ sign ~ ' ' ~ right.sql -%}
    {%- elif others == ['boolean'] and sign in ['=', '<>'] -%}
        {%- set values = [] -%}
        {%- for node in [left, right] -%}
            {%- set word = 'lower(trim(' ~ node.sql ~ '))' -%}
            {%- do values.append(
                node.sql if node.kind == 'boolean' else 'case ' ~ word ~ " when 'true' then true when 'false' then false end"
            ) -%}
        {%- endfor -%}
        {%- set sql = values | join(' ' ~ sign ~ ' ') -%}
    {%- elif others == ['time'] -%}
        {%- set values = [] -%}
        {%- for node in [left, right] -%}
            {%- do values.append(node.sql if node.kind == 'time' else as_utc_timestamp(node.sql) | trim) -%}
        {%- endfor -%}
        {%- set sql = values | join(' ' ~ sign ~ ' ') -%}
    {%- endif -%}
    {%- if others == ['number'] or (kinds == ['property', 'property'] and sign not in ['=', '<>']) -%}
        {%- set numbers = [_node_as_number(left), _node_as_number(right)] -%}
        {%- set comparisons = [numbers[0].real ~ ' ' ~ sign ~ ' ' ~ numbers[1].real] -%}
        {%- if numbers[0].whole is not none and numbers[1].whole is not none -%}
            {%- do comparisons.insert(0, numbers[0].whole ~ ' ' ~ sign ~ ' ' ~ numbers[1].whole) -%}
        {%- endif -%}
        {%- if not others -%}{%- do comparisons.append(sql) -%}{%- endif -%}
        {%- set sql = comparisons[0] if comparisons | length == 1 else 'coalesce(' ~ comparisons | join(', ') ~ ')' -%}
    {%- endif -%}
    {%- do return({'kind': 'condition', 'sql': '(' ~ sql ~ ')'}) -%}
{%- endmacro %}

{% macro _like_pattern(pattern, escape) -%}
    {#-
        SQL that converts a LIKE pattern to Spark's form, in which a backslash escapes only a wildcard or another backslash. Without
        `escape`, a backslash is an ordinary character. Doubled escapes are replaced first, because patterns are read from the left. Escaped
        characters are temporarily replaced with Unicode noncharacters, which no text contains.
    -#}
    {%- set steps = [('\\', '\\\\')] -%}
    {%- if escape is not none -%}
        {%- set steps = [
            (escape ~ escape, '\ufdd0'), (escape ~ '%', '\ufdd1'), (escape ~ '_', '\ufdd2'), (escape, ''),
            ('\\', '\\\\'), ('\ufdd2', '\\_'), ('\ufdd1', '\\%'), ('\ufdd0', ('\\' if escape in '\\%_' else '') ~ escape),
        ] -%}
    {%- endif -%}
    {%- set changed = namespace(sql=pattern) -%}
    {%- for step in steps -%}
        {%- set changed.sql = 'replace(' ~ changed.sql ~ ', ' ~ sql_text(step[0]) ~ ', ' ~ sql_text(step[1]) ~ ')' -%}
    {%- endfor -%}
    {%- do return(changed.sql) -%}
{%- endmacro %}

{% macro _node_as_number(node) -%}
    {#-
        SQL for a value as a number. `whole` is a bigint, null for other numbers, and none if the value can never be whole. `real` is a
        double. Both are null if a string is not a number. This keeps whole numbers exact, and divides them as C# does.
    -#}
    {%- if node.kind in ['property', 'text'] -%}
        {#- Spark would read 1d, NaN and Infinity, too. -#}
        {%- set pattern = '^\\s*([+-]?(?:[0-9]+[.]?[0-9]*|[.][0-9]+)(?:[eE][+-]?[0-9]+)?)\\s*$' -%}
        {%- do return({
            'kind': 'number',
            'whole': 'try_cast(' ~ node.sql ~ ' as bigint)',
            'real': 'try_cast(regexp_extract(' ~ node.sql ~ ', ' ~ sql_text(pattern) ~ ', 1) as double)',
        }) -%}
    {%- elif node.kind != 'number' -%}
        {%- do return({'kind': 'number', 'whole': none, 'real': 'cast(null as double)'}) -%}
    {%- endif -%}
    {%- do return(node) -%}
{%- endmacro %}

{% macro node_as_text(node) -%}
    {#- A value as text, as SQL. -#}
    {%- if node.kind == 'number' -%}
        {%- set real = 'cast(' ~ node.real ~ ' as string)' -%}
        {%- do return(real if node.whole is none else 'coalesce(cast(' ~ node.whole ~ ' as string), ' ~ real ~ ')') -%}
    {%- elif node.kind == 'time' -%}
        {%- do return(utc_text(node.sql) | trim) -%}
    {%- elif node.kind in ['boolean', 'unknown'] -%}
        {%- do return('cast(' ~ node.sql ~ ' as string)') -%}
    {%- endif -%}
    {%- do return(node.sql) -%}
{%- endmacro %}

{% macro property_node(source, scope, name, at) -%}
    {#-
        A property as a value (see `parse_forwarding_expression`), with `name` for error messages and `exists` as SQL. Properties are
        strings of kind `property`, which convert to a number or a boolean when they are combined with one. Columns that an action sets are
        read from `source.prefix`. The node is appended to `source.used`.
    -#}
    {%- set scope = (scope or 'user') | lower -%}
    {%- if scope not in ['sys', 'user'] -%}
        {%- do forwarding_error(
            source,
            at,
            'there is no scope ' ~ scope,
            'use sys.name for a system property, and user.name or name for a user property. Write a name with a dot as [name]'
        ) -%}
    {%- endif -%}
    {%- set known = system_properties() -%}
    {%- if scope == 'sys' and name | lower not in known -%}
        {%- set nearest = nearest_name(name, known.values() | map(attribute='name')) -%}
        {%- do forwarding_error(
            source, at, 'there is no system property ' ~ name ~ ('; did you mean sys.' ~ nearest ~ '?' if nearest else ''),
            'use sys. followed by one of ' ~ known.values() | map(attribute='name') | join(', ') ~ ', or use user.' ~ name
        ) -%}
    {%- endif -%}
    {%- set system = known[name | lower] if scope == 'sys' else {'name': name, 'column': none} -%}
    {%- set node = {
        'kind': 'time' if system.column == 'arrived_at' else 'property',
        'name': ('sys.' if scope == 'sys' else '') ~ system.name,
    } -%}
    {%- if system.column is not none -%}
        {%- set column = (source.prefix if system.column in ['sequence_id', 'message_type']) ~ system.column -%}
        {%- do node.update({'sql': column, 'exists': '(' ~ column ~ ' is not null)'}) -%}
    {%- else -%}
        {%- set properties = source.prefix ~ 'properties' -%}
        {%- do node.update({
            'sql': property_expression(system.name, properties),
            'exists': 'coalesce(exists(map_keys(' ~ properties ~ '), name -> lower(name) = lower(' ~ sql_text(system.name) ~ ')), false)',
        }) -%}
        {%- if scope == 'sys' -%}
            {#- The decoder service_bus names it sys.To, and leaves it empty where it is not set. Other decoders name it To. -#}
            {%- set own = 'try_element_at(' ~ properties ~ ', ' ~ sql_text(node.name) ~ ')' -%}
            {%- do node.update({
                'sql': 'case when ' ~ own ~ ' is null then ' ~ node.sql ~ ' when ' ~ own ~ " <> '' then " ~ own ~ ' end',
                'exists': 'coalesce(' ~ own ~ " <> '', " ~ node.exists ~ ')',
            }) -%}
        {%- endif -%}
    {%- endif -%}
    {%- do source.used.append(node) -%}
    {%- do return(node) -%}
{%- endmacro %}

{% macro parse_forwarding_template(source, template, at) -%}
    {#- The string value of a template with properties in braces (see `parse_forwarding_expression`). `at` is its start position. -#}
    {%- set remedy = 'use text with properties in braces, such as {SessionName}_{TransactionId}_{InstanceId}' -%}
    {%- set parts = [] -%}
    {%- set place = namespace(at=at + (template | length - template.lstrip() | length)) -%}
    {%- for part in modules.re.split('(\\{[^{}]+\\})', template.strip()) -%}
        {%- if loop.index is even -%}
            {%- set name = modules.re.fullmatch('(?is)(?:(sys|user)\\s*\\.)?(.+)', part[1:-1].strip()) -%}
            {%- if not name -%}
                {%- do forwarding_error(source, place.at, 'these braces name no property', remedy) -%}
            {%- endif -%}
            {%- do parts.append(node_as_text(property_node(source, name.group(1), name.group(2).strip(), place.at))) -%}
        {%- elif '{' in part or '}' in part -%}
            {%- do forwarding_error(source, place.at, 'a brace is unmatched or has no name', remedy) -%}
        {%- elif ';' in part -%}
            {%- do forwarding_error(
                source, place.at, 'a template must be the whole action', remedy ~ '. For several statements, use SET and REMOVE'
            ) -%}
        {%- elif part -%}
            {%- do parts.append(sql_text(part)) -%}
        {%- endif -%}
        {%- set place.at = place.at + part | length -%}
    {%- endfor -%}
    {%- if not source.used -%}
        {%- do forwarding_error(source, at, 'this is the same for every message', remedy ~ ", or write SET sys.SessionId = 'constant'") -%}
    {%- endif -%}
    {%- do return({'kind': 'text', 'sql': 'concat(' ~ parts | join(', ') ~ ')'}) -%}
{%- endmacro %}
