{% macro with_input_types(rule, relation, columns) -%}
    {#-
        The rule with what is known of its input. `columns` has the known_columns. An unknown type gets SQL that takes any type.
          types          the types of the arguments, as {SQL: type}
          input_row      SQL for a struct of the input's columns
          tie            SQL over input_row that orders two tied copies in the same way in every run
          has_plain_key  whether the sequence is known to have no collation
          is_first_build whether a row that shows a second meaning of the call stops the run. Later, such a row only gets its verdict
        with_key_kind adds further entries.
    -#}
    {%- set arguments = {
        'sequence': rule.sequence, 'sort_key' if rule.is_sorted else 'number': rule.key_parts or [], 'arrived_at': [rule.arrived_at],
        'is_last': [rule.is_last], 'total': [rule.total], 'tiebreak': rule.tiebreak,
        'message_id': rule.message_id or rule.content_id or [],
        'loaded_at': [rule.loaded_at], 'end': [rule.end], 'as_of': [rule.clock.given],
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
                {%- do resequencer._check_column(argument, sql, columns) if argument != 'as_of' -%}
                {%- do computed.append(sql) if argument not in ['tiebreak', 'message_id'] -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do types.update(resequencer.types_of_expressions(relation, computed)) -%}

    {#- A view is read later, when its input may have gained a column that cannot be sorted. -#}
    {%- set is_view = config.get('materialized') == 'view' -%}
    {%- set key_types = [] -%}
    {%- for sql in rule.sequence -%}{%- do key_types.append(types.get(sql, 'unknown')) -%}{%- endfor -%}
    {%- do return(dict(
        resequencer.with_key_kind(dict(rule, types=types), rule.sampled or [relation]),
        input_row=resequencer.struct_of(resequencer.named_columns(columns | list)) if columns and is_view else 'struct(*)',
        tie='input_row' if columns and resequencer.is_ordered_exactly(columns.values() | join(',')) else 'xxhash64(string(input_row))',
        is_first_build=rule.get('is_first_build', resequencer.is_first_build()),
        has_plain_key=not modules.re.search('unknown| collate ', key_types | join(','))
    )) -%}
{%- endmacro %}

{% macro _check_column(argument, sql, columns) -%}
    {#- Spark's own error has a query plan, and does not name the argument. The only name within an expression must be a column. -#}
    {%- set without_texts = modules.re.sub("\\w*\\s*'[^']*'|\\w+\\s*[(]", ' ', sql) -%}
    {%- set names = modules.re.findall('`[^`]+`|\\b[A-Za-z_]\\w*', without_texts) | unique | list -%}
    {%- set hidden = 'true|false|null|user|session_user|current_\\w+|_(metadata|file|pos|partition|spec_id|deleted|row_id|last_upd\\w+)'
        ~ '|div|and|or|not|in|i?r?like|year|quarter|month|week|day|dayofyear|hour|minute|(milli|micro)?second' -%}
    {%- if names | length != 1 or modules.re.search('["\\\\]|--|/[*]', sql) or modules.re.fullmatch(hidden, names[0] | lower) -%}
        {%- do return(none) -%}
    {%- endif -%}

    {%- set name = names[0] | trim('`') | lower -%}
    {%- if name not in columns | map('lower') | list and not resequencer._may_be_variable(name) -%}
        {%- do exceptions.raise_compiler_error(
            'The argument ' ~ argument ~ ' names the column ' ~ names[0] ~ ', which the input lacks.'
            ~ ' Fix: give one of its columns: ' ~ columns | join(', ') ~ '.'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _may_be_variable(name) -%}
    {%- for node in graph.nodes.values() if node.resource_type == 'operation' and name in node.raw_code | lower -%}
        {%- do return(true) -%}
    {%- endfor -%}
    {%- do return(false) -%}
{%- endmacro %}
