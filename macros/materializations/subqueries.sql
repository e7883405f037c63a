{% macro with_clause_inlined(query) -%}
    {#-
        A query with its `with` clause as subqueries, for a session in which `inlining` would reach a user's models. It
        is a macro because stock dbt-spark needs it most. A query that it does not fully understand is returned
        unchanged.
    -#}
    {%- set pieces = modules.re.split('(?s)(' ~ string_literal_pattern() ~ '|`[^`]*`|--[^\n]*|/[*].*?[*]/)', query) -%}

    {#- Texts, quoted names and hints are replaced by their number between two NUL characters. -#}
    {%- set masked = [] -%}
    {%- for piece in pieces -%}
        {%- do masked.append(
            piece if loop.index is odd else '' if piece.startswith('--') else '\x00' ~ loop.index0 ~ '\x00'
        ) -%}
    {%- endfor -%}
    {%- set parts = _query_parts(masked | join) -%}
    {%- do return(query) if not parts or '\x00' in query or '\\\n' in query -%}

    {%- for part in parts[:-1] -%}
        {%- do return(query) if quoted_name(part.name) | lower in query | lower -%}
        {%- for reader in parts[loop.index:] -%}
            {%- do reader.update(sql=_with_subquery(reader.sql, part)) -%}
            {%- do return(query) if reader.sql is none -%}
        {%- endfor -%}
    {%- endfor -%}

    {%- set restored = [] -%}
    {%- for piece in parts[-1].sql.split('\x00') -%}
        {%- do restored.append(piece if loop.index is odd else pieces[piece | int]) -%}
    {%- endfor -%}
    {%- do return(restored | join) -%}
{%- endmacro %}

{% macro _query_parts(masked) -%}
    {#-
        The entries of the only `with` clause, and then the main query: [{name, sql}]. It is empty for any other form.
    -#}
    {%- set parts, at = [], namespace(depth=0, start=0) -%}
    {%- do return([]) if modules.re.findall('(?i)\\bwith\\b|\\bidentifier\\s*[(]|[*]/', masked) | length != 1 -%}

    {%- for bracket in modules.re.finditer('[()]', masked) -%}
        {%- set at.depth = at.depth + (1 if bracket[0] == '(' else -1) -%}
        {%- if at.depth == 0 -%}
            {%- set pattern = '(?is)\\s*' ~ (',' if parts else 'with\\s') ~ '\\s*(\\w+)\\s+as\\s*[(](.*)' -%}
            {%- set entry = modules.re.fullmatch(pattern, masked[at.start:bracket.start()]) -%}
            {%- do return([]) if not entry -%}

            {#- Before its definition, a name means a table. -#}
            {%- set read_of_name = '(?i)(from|join)\\s+' ~ entry[1] ~ '\\b' -%}
            {%- do return([]) if modules.re.search(read_of_name, masked[:bracket.end()]) -%}

            {%- do parts.append({'name': entry[1], 'sql': entry[2]}) -%}
            {%- set at.start = bracket.end() -%}
            {%- set rest = masked[at.start:] -%}
            {%- do return(parts + [{'sql': rest}]) if modules.re.match('(?i)\\s*select\\b', rest) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return([]) -%}
{%- endmacro %}

{% macro _with_subquery(sql, part) -%}
    {#-
        Puts a part in the place of each plain read of its name. None if the name is used in a way that may be another
        read.
    -#}
    {%- set pieces = modules.re.split('(?i)(?<![\\w.])(?<!\\bas )' ~ part.name ~ '(?![\\w.])', sql) -%}
    {%- set keywords = 'where|group|order|window|distribute|union|inner|left|full|cross|join|on|lateral' -%}
    {%- set next_clause = '(?i)\\s*(?:$|[)]|(?:' ~ keywords ~ ')\\s)' -%}
    {%- set functions = 'extract|trim|substr|substring|overlay' -%}
    {%- set from_in_expression = '(?i)\\b(?:distinct\\s+|(?:' ~ functions ~ ')\\s*[(][^()]*)from\\s+$' -%}
    {%- set written = [pieces[0]] -%}

    {%- for after in pieces[1:] -%}
        {%- set before = pieces[loop.index0][-200:] -%}
        {%- set has_alias = modules.re.match('(?i)\\s+as\\s', after) -%}
        {%- set is_read = modules.re.search('(?i)\\b(?:from|join)\\s+$', before)
            and not modules.re.search(from_in_expression, before) -%}
        {%- do return(none) if not is_read or not (has_alias or modules.re.match(next_clause, after)) -%}
        {%- do written.append('(' ~ part.sql ~ ')' ~ ('' if has_alias else ' as ' ~ part.name) ~ after) -%}
    {%- endfor -%}
    {%- do return(written | join) -%}
{%- endmacro %}
