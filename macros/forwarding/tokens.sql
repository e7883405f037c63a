{% macro forwarding_tokens(source) -%}
    {#-
        The tokens of a Service Bus filter or action: {kind, text, at}. A property also has its scope (or none), its name, and whether it is
        quoted. An operator of several words (IS NOT NULL, NOT IN with its parenthesis) is one token, so the parser needs no lookahead. `at`
        is a position in the text, from 0. `source` is {setting, text, prefix, used} in all forwarding macros. property_node reads `prefix`,
        and appends each property to `used`.
    -#}
    {%- set identifier = '[^\\W\\d_]\\w*' -%}
    {%- set pattern =
        "(?is)(?P<blank>\\s+)|(?P<text>'(?:[^']|'')*')"
        ~ '|(?P<number>(?:[0-9]+\\.?[0-9]*|\\.[0-9]+)(?:e[+-]?[0-9]+)?(?![\\w.]))'
        ~ '|(?P<test>is\\s+(?:not\\s+)?null\\b)|(?P<list>(?:not\\s+)?in\\s*\\()|(?P<like>(?:not\\s+)?like\\b)'
        ~ '|(?P<word>(?:and|or|not|escape)\\b)|(?P<constant>(?:true|false|null)\\b)'
        ~ '|(?P<function>' ~ identifier ~ '\\s*\\()'
        ~ '|(?P<property>(?:(?P<scope>' ~ identifier ~ ')\\s*\\.\\s*)?(?:(?P<regular>' ~ identifier ~ ')'
        ~ '|\\[(?P<delimited>(?:[^\\]]|\\]\\])+)\\]|"(?P<quoted>(?:[^"]|"")+)"))'
        ~ '|(?P<operator><>|!=|<=|>=|[=<>+*/%-])|(?P<sign>[(),;])|(?P<wrong>.)'
    -%}
    {%- set reserved = ['and', 'or', 'not', 'like', 'in', 'is', 'null', 'exists', 'escape', 'true', 'false'] -%}
    {%- set tokens = [] -%}
    {%- for match in modules.re.finditer(pattern, source.text) if match.lastgroup != 'blank' -%}
        {%- set token = {'kind': match.lastgroup, 'text': match.group(), 'at': match.start()} -%}
        {%- if token.kind == 'wrong' -%}
            {%- if token.text in ["'", '"', '['] -%}
                {%- do forwarding_error(
                    source,
                    token.at,
                    'this quote or bracket is not closed, or is empty',
                    'write \'text\', [name] or "name", and double the closing character to use it inside'
                ) -%}
            {%- elif token.text == '@' -%}
                {%- do forwarding_error(source, token.at, 'parameters are not supported', 'write the value itself') -%}
            {%- elif token.text in ['{', '}'] -%}
                {%- do forwarding_error(
                    source,
                    token.at,
                    'braces are allowed only in an action without SET',
                    'write SessionId = {property}_{property}, or SET sys.SessionId = property + property'
                ) -%}
            {%- endif -%}
            {%- do forwarding_error(
                source,
                token.at,
                'this character is not allowed here',
                'use values, operators and parentheses. Write a name as [name] if it has characters other than letters, digits and _'
            ) -%}
        {%- elif token.kind == 'property' -%}
            {%- if match.group('regular') and match.group('regular') | lower in reserved -%}
                {%- do forwarding_error(
                    source,
                    match.start('regular'),
                    'a property cannot be called ' ~ match.group('regular') ~ ' without brackets',
                    'write [' ~ match.group('regular') ~ ']'
                ) -%}
            {%- endif -%}
            {%- do token.update({
                'scope': match.group('scope'),
                'name': match.group('regular') or (match.group('delimited') or '').replace(']]', ']')
                    or match.group('quoted').replace('""', '"'),
                'is_quoted': match.group('regular') is none,
            }) -%}
        {%- endif -%}
        {%- do tokens.append(token) -%}
    {%- endfor -%}
    {%- do return(tokens) -%}
{%- endmacro %}

{% macro forwarding_error(source, at, problem, remedy) -%}
    {#- Stops the run for an error in the text of a forwarding rule, and gives its position. -#}
    {%- set rest = source.text[at:].lstrip() -%}
    {%- set place = 'at its end' if not rest
        else 'at character ' ~ (source.text | length - rest | length + 1) ~ ' (' ~ rest[:30] ~ ('…' if rest | length > 30) ~ ')' -%}
    {%- do setting_error(source.setting, 'is wrong ' ~ place ~ ': ' ~ problem, remedy) -%}
{%- endmacro %}
