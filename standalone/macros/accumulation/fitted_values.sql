{% macro fitted_value(sql, given, type, error) -%}
    {#-
        SQL for a value in another `type`. It stops with the message `error` if that would change the value, or a part of it.
        `given` is the value's own type, or none if that is not known. A struct's fields are matched by their names.
    -#}
    {%- set kind, members = type.partition('<')[0], resequencer._members_of_type(type) -%}
    {%- set own = resequencer._members_of_type(given or '') -%}
    {%- if given in [type, 'void'] or kind.startswith('string') -%}
        {%- do return('cast(' ~ sql ~ ' as ' ~ resequencer.quoted_type(type) ~ ')') -%}
    {%- endif -%}

    {%- set parts = {} -%}
    {%- for name, member in members.items() -%}
        {%- set part = '_value.' ~ resequencer.quoted_name(name) if kind == 'struct' else '_member' -%}
        {%- do parts.update({name: resequencer.fitted_value(part, own.get(name), member, error)}) -%}
    {%- endfor -%}
    {%- set fitted -%}
        {%- if kind == 'array' -%}
        transform(_value, _member -> {{ parts[0] }})
        {%- elif kind == 'map' -%}
        transform_values(transform_keys(_value, (_member, _other) -> {{ parts[0] }}), (_other, _member) -> {{ parts[1] }})
        {%- elif kind == 'struct' -%}
        if(isnull(_value), null, {{ resequencer.struct_of(parts) }})
        {%- else -%}
        if({{ resequencer._fits_type(given or '', type) }}, try_cast(_value as {{ type }}), raise_error({{ error }}))
        {%- endif -%}
    {%- endset -%}
    {%- do return('cast(' ~ resequencer.with_large_value('_value', sql, fitted) ~ ' as ' ~ resequencer.quoted_type(type) ~ ')') -%}
{%- endmacro %}

{% macro can_fit(given, type) -%}
    {#- Whether fitted_value can convert values of the type `given`. -#}
    {%- if given in [type, 'void'] or type.startswith(('string', 'variant')) -%}{%- do return(true) -%}{%- endif -%}
    {%- set own, members = resequencer._members_of_type(given | lower), resequencer._members_of_type(type | lower) -%}
    {%- if not members -%}
        {%- do return(resequencer.can_cast_values(given.split(' collate')[0], type) or given[:8] == type[:8] == 'interval') -%}
    {%- endif -%}
    {%- for name in members if name not in own or not resequencer.can_fit(own[name], members[name]) -%}
        {%- do return(false) -%}
    {%- endfor -%}
    {%- do return(own | length == members | length) -%}
{%- endmacro %}

{% macro quoted_type(type) -%}
    {#- A type as Spark describes it, in a form that it can read again. -#}
    {%- do return(modules.re.sub('(?<=[<,])([^<>,:()]+):', '`\\1`:', type)) -%}
{%- endmacro %}

{% macro _fits_type(given, type) -%}
    {#- A float or a double is never exact, so it may be rounded to a decimal, and any number may be rounded to it. -#}
    {%- set converted = 'try_cast(_value as ' ~ type ~ ')' -%}
    {%- set is_present = 'isnull(_value) = isnull(' ~ converted ~ ')' -%}
    {%- if type == 'float' -%}
        {{ is_present }} and (abs({{ converted }}) = double('inf')) <=> (abs(try_cast(_value as double)) = double('inf'))
    {%- elif given.startswith('decimal') and type not in ['double', 'variant'] -%}
        {#- Spark may round two decimals of different types before it compares them. -#}
        try_cast({{ converted }} as {{ given }}) <=> _value
    {%- elif type.startswith('decimal') -%}
        {{ is_present }} and (typeof(_value) in ('float', 'double') or {{ converted }} <=> _value)
    {%- elif type in ['double', 'variant'] -%}
        {{ is_present }}
    {%- else -%}
        {{ is_present }} and {{ converted }} <=> _value
    {%- endif -%}
{%- endmacro %}

{% macro _members_of_type(type) -%}
    {#- The types within a type: those of a struct by name, and those of an array or a map by their place. -#}
    {%- set members, pieces = {}, [] -%}
    {%- for piece in type.partition('<')[2][:-1].split(',') if piece -%}
        {%- do pieces.append(piece) -%}
        {%- set text = pieces | join(',') -%}
        {%- if text.count('<') + text.count('(') == text.count('>') + text.count(')') -%}
            {%- set name, member = text.split(':', 1) if type.startswith('struct') else (members | length, text) -%}
            {%- do members.update({name: member}) -%}
            {%- do pieces.clear() -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(members) -%}
{%- endmacro %}
