{% macro with_sorted_maps(sql, type, depth=1) -%}
    {#- SQL for a value in which each map, at any depth, has its entries in the order of their keys. -#}
    {%- if 'map<' not in type -%}{%- do return(sql) -%}{%- endif -%}
    {%- set kind, inner, item = type.split('<')[0], resequencer._inner_types(type), '_item_' ~ depth -%}
    {%- if kind == 'array' -%}
        transform({{ sql }}, {{ item }} -> {{ resequencer.with_sorted_maps(item, inner[0], depth + 1) }})
    {%- elif kind == 'map' -%}
        {%- set value = resequencer.with_sorted_maps(item, inner[1], depth + 1) -%}
        map_from_entries(array_sort(
                map_entries({{ sql if value == item else 'transform_values(' ~ sql ~ ', (_key, ' ~ item ~ ') -> ' ~ value ~ ')' }}),
                (_one, _other) -> int(_one.key > _other.key) - int(_one.key < _other.key)
            ))
    {%- else -%}
        {%- set fields = {} -%}
        {%- for field in inner -%}
            {%- set name, field_type = modules.re.findall('(?s)^([^<]*):(.*)', field)[0] if ':' in field else [none, ''] -%}
            {#- Spark prints a type without quotes, so a name with a comma cannot be read back. -#}
            {%- if name is none -%}{%- do return(sql) -%}{%- endif -%}
            {%- do fields.update({name: resequencer.with_sorted_maps(sql ~ '.' ~ resequencer.quoted_name(name), field_type, depth)}) -%}
        {%- endfor -%}
        nvl2({{ sql }}, {{ resequencer.struct_of(fields) }}, null)
    {%- endif -%}
{%- endmacro %}

{% macro _inner_types(type) -%}
    {#- The text within the outer angle brackets, split at the commas that lie in no further brackets. -#}
    {%- set parts = [] -%}
    {%- for piece in type[type.index('<') + 1:-1].split(',') -%}
        {%- set is_inside = parts and parts[-1].count('<') + parts[-1].count('(') > parts[-1].count('>') + parts[-1].count(')') -%}
        {%- do parts.append(parts.pop() ~ ',' ~ piece if is_inside else piece) -%}
    {%- endfor -%}
    {%- do return(parts) -%}
{%- endmacro %}
