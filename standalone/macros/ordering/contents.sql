{#-
    A copy is a conflicting duplicate if its `content` differs from that of the first copy. With numbers, the content is a hash
    of message_id if the call has one. Otherwise it is a hash of the row's values. Models store that, so its SQL must keep its results.
-#}

{% macro with_content(rule, types, stored_types={}) -%}
    {#-
        The rule with `content`, which is SQL over the input. `types` has its known_columns.
        Release 0.9.0 has stored the hash of maps in their own order. `listed_content` is that hash, as SQL over `input_row`.
    -#}
    {%- if not resequencer.has_stored_content(rule) -%}
        {%- set id = 'string(struct(' ~ rule.content_id | join(', ') ~ '))' -%}
        {%- do return(dict(rule, content=resequencer._short_hash(id) if rule.content_id else none)) -%}
    {%- endif -%}
    {%- set hashes = [] -%}
    {%- for row in [none, 'input_row'] -%}
        {%- do hashes.append(resequencer._short_hash(
            resequencer._hashed_columns(rule, types, stored_types, row) if types else resequencer._compared_entries(rule, row)
        )) -%}
    {%- endfor -%}
    {%- set may_have_maps = not rule.is_sorted and (not types or 'map<' in types.values() | join) -%}
    {%- do return(dict(rule, content=hashes[0], listed_content=hashes[1] if may_have_maps else none)) -%}
{%- endmacro %}

{% macro has_stored_content(rule) -%}
    {%- do return(rule.message_id and not rule.unique_ids if rule.is_sorted else not rule.content_id) -%}
{%- endmacro %}

{% macro _short_hash(values) -%}
    {%- do return('shiftrightunsigned(xxhash64(' ~ (values or 0) ~ '), 32)') -%}
{%- endmacro %}

{% macro is_copy(reason) -%}
    endswith({{ reason }}, 'duplicate') is true
{%- endmacro %}

{% macro _hashed_columns(rule, types, stored_types, listed_row) -%}
    {#- Each value follows a number for its name. A null adds nothing to the hash, so a new column leaves that of an older row as it is. -#}
    {%- set ignored, parts = resequencer._ignored_names(rule), [] -%}
    {%- for name in types | sort if name | lower not in ignored and not name.startswith('_') -%}
        {%- set sql = (listed_row ~ '.' if listed_row else '') ~ resequencer.quoted_name(name) -%}
        {%- set type = resequencer.stored_type(name, stored_types) or types[name] -%}
        {%- do parts.append('nvl2(' ~ sql ~ ', ' ~ resequencer.definition_hash(name | lower) % 100000 ~ ', null)') -%}
        {%- set sql = sql if type == types[name] or '<' in type else 'try_cast(' ~ sql ~ ' as ' ~ type ~ ')' -%}
        {%- set sql = sql if listed_row else resequencer.with_sorted_maps(sql, types[name]) -%}
        {%- do parts.append(
            'bigint(' ~ sql ~ ')' if type in ['tinyint', 'smallint', 'int']
            else sql if resequencer.is_ordered_exactly(types[name]) else resequencer.exact_json('array(' ~ sql ~ ')')
        ) -%}
    {%- endfor -%}
    {%- do return(parts | join(', ')) -%}
{%- endmacro %}

{% macro _compared_entries(rule, listed_row) -%}
    {#- The names of a CTE's columns are not known. Spark 3.5 cannot leave a column out of `*`, but it can leave a key out of JSON. -#}
    {%- set entries -%}
        map_filter(
                from_json({{ resequencer.exact_json(listed_row or 'struct(*)') }}, 'map<string,string>'),
                (_name, _value) -> _value is not null and not startswith(_name, '_')
                    and lower(_name) not in ({{ resequencer.text_literals(resequencer._ignored_names(rule)) }})
            )
    {%- endset -%}
    {%- set sorted -%}
        transform_values({{ entries }}, (_name, _value) -> if(
                startswith(_value, '{'), nvl(string(array_sort(map_entries(from_json(_value, 'map<string,string>')))), _value), _value
            ))
    {%- endset -%}
    array_sort(map_entries({{ entries if listed_row else sorted }}))
{%- endmacro %}

{% macro _ignored_names(rule) -%}
    {#- The columns that say when a row came. Those of the sequence and the number may differ in their spelling. -#}
    {%- set of_arrival = ([rule.arrived_at, rule.loaded_at] + rule.tiebreak) | select | join(' ') -%}
    {%- set names = [] -%}
    {%- do names.extend(modules.re.findall('`[^`]+`|\\w+', modules.re.sub("'[^']*'|\\w+ *[(]|[.]\\w+", ' ', of_arrival))) -%}
    {%- for sql in rule.sequence + rule.key_parts if modules.re.fullmatch('`[^`]+`|\\w+', sql) -%}
        {%- do names.append(sql) -%}
    {%- endfor -%}
    {%- do return(names | map('trim', '`') | map('lower') | unique | list or ['']) -%}
{%- endmacro %}
