{#- These checks see only plain selects around the call. For final verdicts, check_stored_rows notices the others, one run later. -#}

{% macro check_kept_rows() -%}
    {#- Stops an incremental model whose text drops rows of the macro's result. -#}
    {%- for select in resequencer.selects_around_call() -%}
        {%- set filters = modules.re.findall('\\b(where|limit)\\b(?!\\s+(?:true|1\\s*=\\s*1)\\s*(?:$|order\\b))', select.clauses) -%}
        {%- for clause in filters -%}{%- do resequencer._refuse_select('has a `' ~ clause ~ '`') -%}{%- endfor -%}
        {%- for join in select.joins -%}
            {%- do resequencer._refuse_select('has a `' ~ join ~ '`', "use a left join from the macro's rows, or ") -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}

{% macro check_kept_columns(arguments, names, input_names) -%}
    {#- Stops a model of final verdicts whose text drops or converts a column that a later run needs. -#}
    {%- set needed = names.values() | reject('in', [names.settled_at, names.lateness_ms]) | map('lower') | list -%}
    {%- set of_input = input_names | map('lower') | list -%}
    {%- for sql in arguments -%}
        {%- set words = modules.re.findall('\\w+', sql | lower) -%}
        {%- do needed.extend(words if modules.re.fullmatch('[A-Za-z_]\\w*', sql) else words | select('in', of_input) | list) -%}
    {%- endfor -%}
    {%- for select in resequencer.selects_around_call() -%}
        {%- for name in needed + of_input if name in select.omitted or (select.listed is not none and name not in select.listed) -%}
            {%- do resequencer._refuse_select('leaves out ' ~ name) if name in needed -%}
            {%- do resequencer._refuse_select('renames or converts ' ~ name) if name in select.used -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _refuse_select(fault, other_fix='') -%}
    {%- do exceptions.raise_compiler_error(
        model.name ~ " must store all of the macro's rows and columns unchanged, because the next run reads them back."
        ~ ' A select around the macro ' ~ fault ~ '. Fix: ' ~ other_fix ~ 'do that in a model downstream. This one may add columns.'
    ) -%}
{%- endmacro %}

{% macro selects_around_call() -%}
    {%- if resequencer.model_is_bare_call() -%}{%- do return([]) -%}{%- endif -%}
    {%- set parts = resequencer._parts_in_parentheses(resequencer._sql_with_marked_call()) -%}
    {%- set ctes = dict(modules.re.findall('(\\w+)\\s+as\\s+#([0-9]+)', parts | join(' '))) -%}
    {%- do return(resequencer._selects_up_to_call(parts | length - 1, parts, ctes, []) or []) -%}
{%- endmacro %}

{% macro _selects_up_to_call(index, parts, ctes, visited) -%}
    {#- Follows a part's last select through its subqueries and CTEs. Returns none unless that leads to the call. -#}
    {%- if modules.re.search('(^|#[0-9]+)\\s*_call\\s*$', parts[index]) -%}{%- do return([]) -%}{%- endif -%}
    {%- set found = modules.re.findall('(?s)\\bselect\\b(.*?)(?<!distinct )\\bfrom\\s+(.*)', parts[index]) -%}
    {%- if not found or index in visited or modules.re.search('\\bselect\\b', found[0][1]) -%}{%- do return(none) -%}{%- endif -%}
    {%- do visited.append(index) -%}

    {#- The sources stand at the even places, and the joins between them. -#}
    {%- set joins = '(,|\\b(?:(?:natural|inner|left|right|full|outer|cross|semi|anti) )*join\\b)' -%}
    {%- set pieces = modules.re.split(joins, modules.re.split('\\b(?:where|group by|order by|window)\\b', found[0][1])[0]) -%}
    {%- for piece in pieces -%}
        {%- set source = (piece.split() or [''])[0] -%}
        {%- set part = ctes.get(source, source[1:] if source.startswith('#') else none) -%}
        {%- set inner = resequencer._selects_up_to_call(part | int, parts, ctes, visited) if part else none -%}
        {%- if inner is not none -%}
            {%- set own = {'clauses': found[0][1], 'joins': resequencer._dropping_joins(pieces, loop.index0)} -%}
            {%- do return([dict(resequencer._select_list(found[0][0], parts), **own)] + inner) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro _dropping_joins(pieces, place) -%}
    {#- The joins that can drop a row of the source at that place. A join without a condition drops none. -#}
    {%- set dropping = [] -%}
    {%- for at in range([place - 1, 1] | max, pieces | length, 2) -%}
        {%- set keeps = 'right|full' if at < place else '(left|full)(?! (semi|anti))' -%}
        {%- set has_condition = modules.re.search('natural|\\b(using|on(?! (true|1 ?= ?1)\\s*$))\\b', pieces[at] ~ pieces[at + 1]) -%}
        {%- do dropping.append(pieces[at]) if has_condition and not modules.re.search(keeps, pieces[at]) -%}
    {%- endfor -%}
    {%- do return(dropping) -%}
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
    {%- set direct, unknown, storing = [], [], 'resequence|accumulate|latest_state|state_history|assembled_' -%}
    {%- for one in expressions -%}
        {%- do direct.append(one) if modules.re.match('[{\\s-]*resequencer[.](' ~ storing ~ ')', one) -%}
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
