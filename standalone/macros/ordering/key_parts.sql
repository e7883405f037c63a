{#- The argument sort_key in a rule. values/sort_keys.sql converts its parts. A key of several parts is a struct of part_1, part_2, …. -#}

{% macro key_of_parts(parts) -%}
    {%- set fields = [] -%}
    {%- for sql in parts -%}{%- do fields.append(sql ~ ' as part_' ~ loop.index) -%}{%- endfor -%}
    {%- do return(parts[0] if parts | length == 1 else 'struct(' ~ fields | join(', ') ~ ')') -%}
{%- endmacro %}

{% macro parts_of_key(rule, key) -%}
    {#- The parts of `key`, which is the rule's `number` or a column with its value. -#}
    {%- set parts = [] -%}
    {%- for sql in rule.key_parts -%}
        {%- do parts.append({
            'sql': sql if key == rule.number else key if loop.length == 1 else key ~ '.part_' ~ loop.index,
            'type': rule.types.get(sql),
            'is_text': loop.index in (rule.text_parts or []) or resequencer.is_binary_key(sql, rule.types.get(sql)),
        }) -%}
    {%- endfor -%}
    {%- do return(parts) -%}
{%- endmacro %}

{% macro is_binary_key(sql, type) -%}
    {%- set is_cast = modules.re.fullmatch('(?is)(binary\\s*[(].*|cast\\s*[(].* as binary\\s*)[)]', sql | trim) is not none -%}
    {%- do return(type == 'binary' or is_cast) -%}
{%- endmacro %}

{% macro with_key_kind(rule, tables) -%}
    {#-
        The rule with these entries. It must have its `types`.
          text_parts  the places of the parts that are ordered as text, from 1 on. Unless the rule has them, a sample of `tables` decides
          is_wide     whether the column `number` of `_typed_rows` is a struct
          whole       SQL over `_typed_rows` for the number as a bigint. For a wide key, that is only the whole value of its first part
          is_time     SQL over `_typed_rows` for whether the first part is a time
          mixes_keys  whether that can differ between rows
    -#}
    {%- if not rule.is_sorted -%}
        {%- do return(dict(rule, is_wide=false, whole='number', is_time='false', mixes_keys=false)) -%}
    {%- endif -%}
    {%- set rule = dict(rule, text_parts=resequencer._sampled_text_parts(rule, tables)) if rule.text_parts is none else rule -%}
    {%- set parts = resequencer.parts_of_key(rule, 'given_number') -%}
    {%- set places = [] -%}
    {%- for part in parts -%}{%- do places.append(loop.index) if part.is_text -%}{%- endfor -%}
    {%- set is_time = 'false' if parts[0].is_text else resequencer.is_time_key(parts[0].sql, parts[0].type) -%}
    {%- do return(dict(
        rule,
        text_parts=places,
        is_wide=resequencer.is_wide_key(parts),
        whole='number.whole_1' if resequencer.is_wide_key(parts) else 'number',
        is_time=is_time if is_time in ['true', 'false'] else 'is_time_key',
        mixes_keys=is_time not in ['true', 'false']
    )) -%}
{%- endmacro %}

{% macro _sampled_text_parts(rule, tables) -%}
    {#- A part is text for all rows or for none. So a stray word among times fails, and an id that happens to have only digits does not. -#}
    {%- set shares, places = [], [] -%}
    {%- for sql in rule.key_parts if modules.re.match('string|varchar|char', rule.types.get(sql) or 'string') -%}
        {%- set is_text = resequencer.is_plain_text("nullif(string(binary(string(" ~ sql ~ "))), '')") -%}
        {%- do shares.append('avg(int(' ~ is_text ~ '))') -%}
        {%- do places.append(rule.key_parts.index(sql) + 1) -%}
    {%- endfor -%}
    {%- for table in tables if shares and resequencer.can_be_queried(table, rule.key_parts) -%}
        {%- set query = 'select array(' ~ shares | join(', ') ~ ') as shares from (select * from ' ~ table ~ ' limit 10000)' -%}
        {%- set found, texts = resequencer.first_row(query).shares, [] -%}
        {%- for share in found -%}{%- do texts.append(places[loop.index0]) if (share or 0) > 0.5 -%}{%- endfor -%}
        {%- if found | reject('none') | list -%}{%- do return(texts) -%}{%- endif -%}
    {%- endfor -%}
    {%- do return([]) -%}
{%- endmacro %}

{% macro order_of(rule, sql, first_whole=none) -%}
    {#- The value `sql` of the argument number or sort_key, as the column `number` of `_typed_rows` has it. -#}
    {%- if not rule.is_sorted -%}{%- do return(first_whole or resequencer.number_of(rule, sql)) -%}{%- endif -%}
    {%- do return(resequencer.sort_value(resequencer.parts_of_key(rule, sql), first_whole)) -%}
{%- endmacro %}

{% macro number_of(rule, sql) -%}
    {#- The same as a bigint. Different sort keys may give the same one. -#}
    {%- if rule.is_sorted -%}{%- do return(resequencer.sort_number(resequencer.parts_of_key(rule, sql)[0])) -%}{%- endif -%}
    {%- do return(resequencer.exact_bigint(sql, rule.types.get(rule.number))) -%}
{%- endmacro %}
