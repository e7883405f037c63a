{% macro with_input_types(rule, relation, columns) -%}
    {#-
        The rule with what is known of its input. `columns` has the known_columns. An unknown type gets SQL that takes any type.
          types          the types of the arguments, as {SQL: type}
          tie            SQL over input_row that orders two tied copies in the same way in every run
          has_plain_key  whether the sequence is known to have no collation
    -#}
    {%- set arguments = {
        'sequence': rule.sequence, 'number': [rule.number], 'arrived_at': [rule.arrived_at], 'is_last': [rule.is_last],
        'total': [rule.total], 'tiebreak': rule.tiebreak, 'loaded_at': [rule.loaded_at], 'end': [rule.end], 'as_of': [rule.clock.given],
    } -%}
    {%- set by_name, types, computed = dict(zip(columns | map('lower'), columns.values())), {}, [] -%}
    {%- for argument, values in arguments.items() -%}
        {%- for sql in values | select -%}
            {%- set name = sql | trim | trim('`') | lower -%}
            {%- if modules.re.fullmatch('-?[0-9]{1,18}', sql) -%}
                {%- do types.update({sql: 'int'}) -%}
            {%- elif name in by_name and modules.re.fullmatch('\\w+|`[^`]+`', sql | trim) -%}
                {%- do types.update({sql: by_name[name]}) -%}
            {%- elif columns and resequencer.can_be_queried(relation, [sql]) -%}
                {%- do resequencer._check_column(argument, sql, columns) -%}
                {%- do computed.append(sql) if argument != 'tiebreak' -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do types.update(resequencer.types_of_expressions(relation, computed)) -%}

    {%- set key_types = [] -%}
    {%- for sql in rule.sequence -%}{%- do key_types.append(types.get(sql, 'unknown')) -%}{%- endfor -%}
    {%- do return(dict(
        rule,
        types=types,
        tie='input_row' if columns and resequencer.is_ordered_exactly(columns.values() | join(',')) else 'xxhash64(string(input_row))',
        has_plain_key=not modules.re.search('unknown| collate ', key_types | join(','))
    )) -%}
{%- endmacro %}

{% macro _check_column(argument, sql, columns) -%}
    {#- Spark's own error has a query plan, and does not name the argument. This sees a name, also as the only argument of a function. -#}
    {%- set hidden = 'true|false|null|user|session_user|current_\\w+|_(metadata|file|pos|partition|spec_id|deleted|row_id|last_upd\\w+)' -%}
    {%- set names = modules.re.findall('^(?:\\w+[(])?([A-Za-z_]\\w*|`[^`]+`)[)]?$', sql | trim) -%}
    {%- for name in names if argument not in ['end', 'as_of'] and not modules.re.fullmatch(hidden, name | lower) -%}
        {%- if name | trim('`') | lower not in columns | map('lower') | list -%}
            {%- do exceptions.raise_compiler_error(
                'The argument ' ~ argument ~ ' names the column ' ~ name ~ ', which the input lacks.'
                ~ ' Fix: give one of its columns: ' ~ columns | join(', ') ~ '.'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}
