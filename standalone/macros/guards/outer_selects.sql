{% macro check_outer_selects(rule, names, input_names) -%}
    {#-
        Stops a model whose text surely drops rows or needed columns of the macro's result. A later run reads them back.
        This sees only plain selects around the call. check_stored_rows notices the others, one run later.
    -#}
    {%- set needed = names.values() | reject('in', [names.settled_at, names.lateness_ms]) | map('lower') | list -%}
    {%- set of_input = input_names | map('lower') | list -%}
    {%- for sql in rule.sequence + rule.tiebreak + rule.message_id + [rule.number, rule.is_last, rule.total, rule.loaded_at] if sql -%}
        {%- set words = modules.re.findall('\\w+', sql | lower) -%}
        {%- do needed.extend(words if modules.re.fullmatch('[A-Za-z_]\\w*', sql) else words | select('in', of_input) | list) -%}
    {%- endfor -%}
    {%- for select in resequencer._selects_around_call() -%}
        {%- set faults = [] -%}
        {%- for clause in modules.re.findall('\\b(where|limit)\\b(?!\\s+(?:true|1\\s*=\\s*1)\\s*(?:$|order\\b))', select.clauses) -%}
            {%- do faults.append('has a `' ~ clause ~ '`') -%}
        {%- endfor -%}
        {%- for name in needed + of_input if name in select.omitted or (select.listed is not none and name not in select.listed) -%}
            {%- do faults.append('leaves out ' ~ name) if name in needed -%}
            {%- do faults.append('renames or converts ' ~ name) if name in select.used -%}
        {%- endfor -%}
        {%- if faults -%}
            {%- do exceptions.raise_compiler_error(
                model.name ~ " must store all of the macro's rows and columns unchanged, because the next run reads them back."
                ~ ' A select around the macro ' ~ faults[0] ~ '. Fix: do that in a model downstream. This one may add columns.'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _selects_around_call() -%}
    {#- Follows the model's last select through its subqueries and CTEs. The list is empty unless that leads to the call. -#}
    {%- if resequencer.model_is_bare_call() -%}{%- do return([]) -%}{%- endif -%}
    {%- set parts = resequencer._parts_in_parentheses(resequencer._sql_with_marked_call()) -%}
    {%- set ctes = dict(modules.re.findall('(\\w+)\\s+as\\s+(#[0-9]+)', parts | join(' '))) -%}

    {%- set selects, texts = [], [parts[-1]] -%}
    {%- for _ in range(parts | length) -%}
        {%- if modules.re.search('^\\s*_call\\s*$', texts[-1]) -%}{%- do return(selects) -%}{%- endif -%}
        {%- set found = modules.re.findall('(?s)\\bselect\\b(.*?)(?<!distinct )\\bfrom\\s+(#?\\w+)(.*)', texts[-1]) -%}
        {%- set source = ctes.get(found[0][1], found[0][1]) if found else '' -%}
        {%- if not source.startswith('#') or modules.re.search('\\bselect\\b', found[0][2]) -%}{%- do return([]) -%}{%- endif -%}
        {%- do selects.append(dict(resequencer._select_list(found[0][0], parts), clauses=found[0][2])) -%}
        {%- do texts.append(parts[source[1:] | int]) -%}
    {%- endfor -%}
    {%- do return([]) -%}
{%- endmacro %}

{% macro _select_list(text, parts) -%}
    {#-
        listed   the columns that the list keeps as they are, or none if it has a `*` or Jinja
        omitted  those after `except`
        used     the words of its expressions
    -#}
    {%- set listed, omitted, used = [], [], [] -%}
    {%- for item in text.split(',') | map('trim') -%}
        {%- set plain = modules.re.findall('^(?:distinct )?(?:\\w+[.])?(\\w+|[*])(?: as \\1| except #([0-9]+))?$', item) -%}
        {%- if plain -%}
            {%- do listed.append(plain[0][0]) -%}
            {%- do omitted.extend(modules.re.findall('\\w+', parts[plain[0][1] | int])) if plain[0][1] -%}
        {%- else -%}
            {%- do used.extend(modules.re.findall('\\w+', resequencer._unfolded(item, parts))) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return({'listed': none if '*' in listed or '_jinja' in text else listed, 'omitted': omitted, 'used': used}) -%}
{%- endmacro %}

{% macro _sql_with_marked_call() -%}
    {#- The model's SQL in lower case, without its texts. The call is `_call`, even through the user's macro. Other Jinja is `_jinja`. -#}
    {%- set code = resequencer.model_code() | lower -%}
    {%- set expressions = modules.re.findall('(?s)[{][{].*?[}][}]', code) -%}
    {%- set direct, unknown = [], [] -%}
    {%- for one in expressions -%}
        {%- do direct.append(one) if modules.re.match('[{\\s-]*resequencer[.]resequence\\b', one) -%}
        {%- do unknown.append(one) if not modules.re.match('[{\\s-]*(config|ref|source|var|this)\\b', one) -%}
    {%- endfor -%}
    {%- set calls = direct or unknown -%}
    {%- set marked = code.replace(calls[0], ' _call ') if calls | length == 1 else '' -%}
    {%- set without_jinja = modules.re.sub('(?s)[{][{].*?[}][}]|[{]%.*?%[}]', ' _jinja ', marked) -%}
    {%- set without_texts = modules.re.sub("'(?:[^'\\\\]|\\\\.)*'" ~ '|"[^"]*"', "''", without_jinja) -%}
    {%- do return(without_texts.replace('`', '').split() | join(' ')) -%}
{%- endmacro %}

{% macro _parts_in_parentheses(sql) -%}
    {#- The text within each pair of parentheses, and at last the whole SQL. In each, `#3` stands for the part with that index. -#}
    {%- set parts, texts = [], [sql] -%}
    {%- for _ in range(sql.count('(')) -%}
        {%- for inner in modules.re.findall('[(]([^()]*)[)]', texts[-1])[:1] -%}
            {%- do texts.append(texts.pop().replace('(' ~ inner ~ ')', ' #' ~ parts | length ~ ' ').split() | join(' ')) -%}
            {%- do parts.append(inner) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(parts + texts) -%}
{%- endmacro %}

{% macro _unfolded(text, parts) -%}
    {{ text }}{% for index in modules.re.findall('#([0-9]+)', text) %} {{ resequencer._unfolded(parts[index | int], parts) }}{% endfor %}
{%- endmacro %}
