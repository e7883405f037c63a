{#-
    dbt-spark turns ANSI mode off before each statement. A sum then wraps, and a decimal or a cast that does not fit becomes null.
    checked_sql rewrites a user's expression so that it stops there instead, in any mode. It keeps all types and all other results.
    An `item` is a token, or a whole bracket, call or `case`. It has its own `text`, and the `checked` one.
-#}

{% macro sql_tokens(sql) -%}
    {#- The tokens of an expression, without its comments. A name with its fields, such as row.amount, is one token. -#}
    {%- set name = '(?:\\w+|(?:`[^`]*`)+)' -%}
    {%- set token = [
        "[rR]'[^']*'", '[rR]"[^"]*"', "[xX]?(?:'(?:[^'\\\\]|\\\\.)*')+", '(?:"(?:[^"\\\\]|\\\\.)*")+',
        '(?:[0-9]+[.]?[0-9]*|[.][0-9]+)(?:[eE][+-]?[0-9]+)?\\w*', '(?:[.]\\s*)?' ~ name ~ '(?:\\s*[.]\\s*(?:' ~ name ~ '|[*]))*',
        '->', '[|][|]', '::', '[<>=!]+', '\\S',
    ] | join('|') -%}
    {%- do return(modules.re.findall('(?s)--[^\\n]*|/[*].*?[*]/|(' ~ token ~ ')', sql) | select | list) -%}
{%- endmacro %}

{% macro checked_sql(sql, error) -%}
    {#- `error` is SQL for the message. The result is none unless the SQL is one expression whose brackets match. -#}
    {%- set levels, closing = [[]], {'(': ')', '[': ']', 'case': 'end'} -%}
    {%- for token in resequencer.sql_tokens(sql) -%}
        {%- set item = {'text': token, 'checked': token} -%}
        {%- if token | lower in closing -%}
            {%- do levels.append([item]) -%}
        {%- elif levels | length > 1 and token | lower == closing[levels[-1][0].text | lower] -%}
            {%- set bracket = levels.pop() + [item] -%}
            {%- do resequencer._add_bracket(levels[-1], bracket, error) -%}
        {%- elif token in [')', ']', ';', "'", '"', '`'] or (token == ',' and levels | length == 1) -%}
            {%- do return(none) -%}
        {%- else -%}
            {%- do levels[-1].append(item) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(resequencer._checked_items(levels[0], error) if levels | length == 1 and levels[0] else none) -%}
{%- endmacro %}

{% macro _add_bracket(items, bracket, error) -%}
    {#- Appends a bracket to the items before it. A cast takes the place of its function's name. -#}
    {%- set function, inner = items[-1].text | lower if items and bracket[0].text == '(' else '', bracket[1:-1] -%}
    {%- set words = inner | map(attribute='text') | map('lower') | list -%}
    {%- set at = words.index('as') if function == 'cast' and 'as' in words else none -%}
    {%- set type = function if at is none else words[at + 1:] | join(' ') -%}
    {#- decimal(x) is a cast, but decimal(9, 2) is a type. -#}
    {%- set is_type = function in ['dec', 'decimal', 'numeric'] and modules.re.fullmatch('[0-9,]+', words | join) -%}
    {%- if resequencer._is_checked_type(type) and not is_type -%}
        {%- set name = items.pop() -%}
        {%- do items.append({
            'text': resequencer._text_of_items([name] + bracket), 'checked': resequencer._checked_cast(inner[:at], type, error),
        }) -%}
    {%- else -%}
        {%- do items.append({
            'text': resequencer._text_of_items(bracket),
            'checked': [bracket[0].text, resequencer._checked_items(inner, error), bracket[-1].text] | join(' '),
        }) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _checked_items(items, error) -%}
    {#- Splits the items at all that binds less tightly than a sum. -#}
    {%- set separator = '(?i)[<>=!]+|->|[,&|^]|and|or|not|is|in|between|[ir]?like|regexp|escape|when|then|else|as|from|for|placing' -%}
    {%- set pieces, sums = [], [[]] -%}
    {%- for item in items + [{'text': ''}] -%}
        {%- if not item.text or modules.re.fullmatch(separator, item.text) -%}
            {%- do pieces.extend([resequencer._checked_sum(sums[-1], error), item.text]) -%}
            {%- do sums.append([]) -%}
        {%- else -%}
            {%- do sums[-1].append(item) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(pieces | select | join(' ')) -%}
{%- endmacro %}

{% macro _checked_sum(items, error) -%}
    {#- The last of the weakest operators is applied last. A sign after another operator is none. -#}
    {%- set words = items | map(attribute='text') | map('lower') | list -%}
    {%- set levels = [['+', '-', '||'], ['*', '/', '%', 'div']] -%}
    {%- for operators in levels -%}
        {%- for at in range(words | length - 2, 0, -1)
            if words[at] in operators and words[at - 1] not in levels[0] + levels[1] + ['~', 'interval'] -%}
            {%- set left, right = items[:at], items[at + 1:] -%}
            {%- set first, second = resequencer._checked_sum(left, error), resequencer._checked_sum(right, error) -%}
            {%- set function = {'+': 'try_add', '-': 'try_subtract', '*': 'try_multiply'}.get(words[at]) -%}
            {%- set result = function ~ '(' ~ first ~ ', ' ~ second ~ ')' if function else [first, words[at], second] | join(' ') -%}
            {%- set operands = [resequencer._text_of_items(left), resequencer._text_of_items(right)] -%}
            {%- do return(result if words[at] == '||' else resequencer._not_lost(result, operands, error)) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- if '::' in words and words[0] in ['+', '-', '~'] -%}
        {%- do return(words[0] ~ ' ' ~ resequencer._checked_sum(items[1:], error)) -%}
    {%- endif -%}
    {%- for at in range(words | length - 2, 0, -1) if words[at] == '::' -%}
        {%- set type = resequencer._text_of_items(items[at + 1:]) -%}
        {%- do return(resequencer._checked_cast(items[:at], type, error) if resequencer._is_checked_type(type | lower)
            else resequencer._checked_sum(items[:at], error) ~ ' :: ' ~ type) -%}
    {%- endfor -%}
    {%- do return(items | map(attribute='checked') | join(' ')) -%}
{%- endmacro %}

{% macro _checked_cast(items, type, error) -%}
    {#- A variant's null is null only as text. -#}
    {%- set result = 'try_cast(' ~ resequencer._checked_items(items, error) ~ ' as ' ~ type ~ ')' -%}
    {%- do return(resequencer._not_lost(result, ['string(' ~ resequencer._text_of_items(items) ~ ')'], error)) -%}
{%- endmacro %}

{% macro _is_checked_type(type) -%}
    {%- set names = '(tiny|small|big)?int|integer|byte|short|long|float|real|double|boolean|date|timestamp(_[nl]tz)?' -%}
    {%- do return(modules.re.fullmatch(names ~ '|(dec|decimal|numeric)[( 0-9,)]*', type) is not none) -%}
{%- endmacro %}

{% macro _not_lost(result, operands, error) -%}
    {#- A result may be null only if an operand is. The operands are repeated unchecked, or the text would double at each operator. -#}
    coalesce({{ result }}, if(isnull({{ operands | join(') or isnull(') }}), null, raise_error({{ error }})))
{%- endmacro %}

{% macro _text_of_items(items) -%}
    {%- do return(items | map(attribute='text') | join(' ')) -%}
{%- endmacro %}
