{% macro type_as_ddl(type, depth=none) -%}
    {#-
        Converts a type from `describe … as json` to DDL with quoted names. Types nested beyond the given depth become strings, because
        records control the nesting and each level is a recursive call.
    -#}
    {%- set below = depth - 1 if depth is not none else none -%}
    {%- if depth == 0 and type.name in ['struct', 'array', 'map'] -%}
        {%- do return('string') -%}
    {%- elif type.name == 'struct' -%}
        {%- set fields = {} -%}
        {%- for field in type.fields -%}{%- do fields.update({quoted_name(field.name): type_as_ddl(field.type, below)}) -%}{%- endfor -%}
        {%- do return(struct_type_of(fields)) -%}
    {%- elif type.name == 'array' -%}
        {%- do return('array<' ~ type_as_ddl(type.element_type, below) ~ '>') -%}
    {%- elif type.name == 'map' -%}
        {%- do return('map<' ~ type_as_ddl(type.key_type, below) ~ ',' ~ type_as_ddl(type.value_type, below) ~ '>') -%}
    {%- elif type.name == 'decimal' -%}
        {%- do return('decimal(' ~ type.precision ~ ',' ~ type.scale ~ ')') -%}
    {%- elif type.name == 'interval' -%}
        {%- do return(
            'interval ' ~ type.start_unit ~ (' to ' ~ type.end_unit if type.get('end_unit', type.start_unit) != type.start_unit else '')
        ) -%}
    {%- elif type.name in ['varchar', 'char'] -%}
        {%- do return('string') -%}
    {%- endif -%}
    {%- do return({'timestamp_ltz': 'timestamp', 'integer': 'int', 'void': 'string'}.get(type.name, type.name)) -%}
{%- endmacro %}

{% macro integer_types() -%}
    {%- do return(['tinyint', 'smallint', 'int', 'bigint']) -%}
{%- endmacro %}

{% macro fields_of_struct_type(type) -%}
    {#- Splits struct<`a`:bigint,b:struct<c:string>> into {`a`: bigint, `b`: struct<c:string>}, with quoted names. -#}
    {%- set fields = {} -%}
    {%- set at = namespace(depth=0, name=none, text='', quoted=false) -%}
    {%- for letter in type[7:-1] ~ ',' -%}
        {%- if letter == '`' -%}{%- set at.quoted = not at.quoted -%}{%- endif -%}
        {%- if letter == ':' and not at.quoted and at.depth == 0 and at.name is none -%}
            {%- set at.name = at.text if at.text.startswith('`') else quoted_name(at.text) -%}
            {%- set at.text = '' -%}
        {%- elif letter == ',' and not at.quoted and at.depth == 0 -%}
            {%- do fields.update({at.name: at.text}) if at.name is not none -%}
            {%- set at.name = none -%}
            {%- set at.text = '' -%}
        {%- else -%}
            {%- if not at.quoted -%}{%- set at.depth = at.depth + (1 if letter in '<(' else (-1 if letter in '>)' else 0)) -%}{%- endif -%}
            {%- set at.text = at.text ~ letter -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}

{% macro struct_type_of(fields) -%}
    {#- The struct type of {quoted name: type}. This is the inverse of fields_of_struct_type. -#}
    {%- set parts = [] -%}
    {%- for name in fields -%}{%- do parts.append(name ~ ':' ~ fields[name]) -%}{%- endfor -%}
    {%- do return('struct<' ~ parts | join(',') ~ '>') -%}
{%- endmacro %}

{% macro type_at_path(type, path) -%}
    {#- The type at the end of a path (a list of names) into a type, or '' if the path does not exist. -#}
    {%- if not path -%}{%- do return(type) -%}{%- endif -%}
    {%- set fields = fields_of_struct_type(type) if type.startswith('struct<') else {} -%}
    {%- do return(type_at_path(fields.get(quoted_name(path[0]), ''), path[1:])) -%}
{%- endmacro %}

{% macro with_leaf_types(type, paths, leaf) -%}
    {#- Replaces the types at the ends of the paths with `leaf`. A type on a path that is not a struct becomes one. -#}
    {%- if [] in paths -%}
        {%- do return(leaf) -%}
    {%- endif -%}
    {%- set fields = fields_of_struct_type(type) if type.startswith('struct<') else {} -%}
    {%- set heads = {} -%}
    {%- for path in paths -%}{%- do heads.setdefault(path[0], []).append(path[1:]) -%}{%- endfor -%}
    {%- for head in heads -%}
        {%- set spelled = namespace(name=quoted_name(head)) -%}
        {%- for name in fields if name | lower == spelled.name | lower -%}{%- set spelled.name = name -%}{%- endfor -%}
        {%- do fields.update({spelled.name: with_leaf_types(fields.get(spelled.name, 'string'), heads[head], leaf)}) -%}
    {%- endfor -%}
    {%- do return(struct_type_of(fields)) -%}
{%- endmacro %}
