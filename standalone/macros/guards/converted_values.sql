{#-
    A column may have a type that does not fit the stored one, as long as each of its values does.
    The model's own query checks the values, because a pre-hook or another writer can add rows after dbt has compiled it.
    schema_changes.sql describes a `check`.
-#}

{% macro columns_not_named_in(columns, expressions) -%}
    {#- The names of the columns that no SQL in the list `expressions` mentions. -#}
    {%- set text, names = expressions | select | join(' '), [] -%}
    {%- for name in columns if not modules.re.search('(?i)(?<!\\w)' ~ modules.re.escape(name) ~ '(?!\\w)', text) -%}
        {%- do names.append(name) -%}
    {%- endfor -%}
    {%- do return(names) -%}
{%- endmacro %}

{% macro in_stored_types(columns, checks) -%}
    {#-
        The columns {name: SQL}, with the casts that the result of check_known_types calls for.
        A union would otherwise convert the stored values: a large bigint to a double, or the text '007' to a number.
    -#}
    {%- set converted = dict(columns) -%}
    {%- for check in checks if check.cast_from and check.column in columns -%}
        {%- do converted.update({check.column: 'try_cast(' ~ check.sql ~ ' as ' ~ check.stored ~ ')'}) -%}
    {%- endfor -%}
    {%- do return(converted) -%}
{%- endmacro %}

{% macro can_cast_values(type, stored) -%}
    {#- Whether a cast keeps the meaning of a value. Nested types must have the same shape, and maps the same type of key. -#}
    {%- set given, wanted = resequencer._parts_of_type(type), resequencer._parts_of_type(stored) -%}
    {%- if given | length != wanted | length or modules.re.search('\\bvariant\\b|[^\\w<>:,()]', type) -%}
        {%- do return(false) -%}
    {%- endif -%}
    {%- for part in given -%}
        {%- set is_key = given[:loop.index0][-2:] == ['map', '<'] -%}
        {%- if part != wanted[loop.index0] and (is_key or not resequencer._can_cast_part(part, wanted[loop.index0])) -%}
            {%- do return(false) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(true) -%}
{%- endmacro %}

{% macro _parts_of_type(type) -%}
    {#- A type's field names with their colons, its brackets and its simple types, in order. -#}
    {%- do return(modules.re.findall('\\w+(?::|[(][0-9,]+[)])?|.', type | lower)) -%}
{%- endmacro %}

{% macro _can_cast_part(type, stored) -%}
    {#- Between a number and a time, a cast would guess the unit. -#}
    {%- set kinds = [] -%}
    {%- for one in [type, stored] -%}
        {%- for kind, pattern in {
            'text': 'string', 'flag': 'boolean', 'time': 'date|timestamp(_ntz)?',
            'number': '(tiny|small|big)?int|decimal[(].*|float|double',
        }.items() if modules.re.fullmatch(pattern, one) -%}
            {%- do kinds.append(kind) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(kinds | length == 2 and (kinds[0] == kinds[1] or 'text' in kinds)) -%}
{%- endmacro %}

{% macro survives_cast(check) -%}
    {#- SQL for whether a value comes back from the stored type. The largest whole number only seems to, because Spark caps a float. -#}
    {%- set stored = 'try_cast(' ~ check.sql ~ ' as ' ~ check.stored ~ ')' -%}
    {%- set types = resequencer._parts_of_type(check.cast_from ~ ' ' ~ check.stored) -%}
    (
        {%- if 'map' in types %}
        {#- Spark cannot compare maps. #}
        to_json(try_cast({{ stored }} as {{ check.cast_from }})) <=> to_json({{ check.sql }})
        {%- else %}
        try_cast({{ stored }} as {{ check.cast_from }}) <=> ({{ check.sql }})
        {%- endif %}
        {%- for whole, largest in {'int': '2147483647', 'bigint': '9223372036854775807'}.items() if whole in types %}
        {%- if 'float' in types or (whole == 'bigint' and 'double' in types) %}
        and not concat_ws(' ', string({{ stored }}), string({{ check.sql }})) rlike '(?<![0-9.-]){{ largest }}(?![0-9])'
        {%- endif %}
        {%- endfor %}
    )
{%- endmacro %}

{% macro conversion_by_union(check) -%}
    {#-
        The type of a CTE is not known, so its values are not cast. This returns two conditions, or none if no other type is safe:
          is_safe      whether the common type of the input and the model keeps all stored values
          keeps_value  whether the input's value then reaches the model unchanged
        With `as_json`, the stored values must fit the input's own type.
    -#}
    {%- set value, type, stored = check.sql, 'typeof(' ~ check.sql ~ ')', check.stored -%}
    {%- set decimal = modules.re.fullmatch('decimal[(]([0-9]+),([0-9]+)[)]', stored) -%}
    {%- set whole_digits = {'tinyint': 3, 'smallint': 5, 'int': 10, 'bigint': 20}.get(stored) -%}
    {%- if decimal or whole_digits -%}
        {%- set places = decimal.group(2) | int if decimal else 0 -%}
        {%- set most_places = 38 - (whole_digits or decimal.group(1) | int - places) -%}
        {%- set is_safe -%}
            nvl(try_cast(regexp_extract({{ type }}, '^decimal.*,([0-9]+)') as int), -1) between {{ places }} and {{ most_places }}
        {%- endset -%}
        {%- do return({'is_safe': is_safe, 'keeps_value': 'try_cast(' ~ value ~ ' as ' ~ stored ~ ') <=> (' ~ value ~ ')'}) -%}
    {%- elif check.read_back == 'as_json' -%}
        {%- do return(none) -%}
    {%- elif stored == 'double' -%}
        {#- A double keeps any 15 digits. -#}
        {%- do return({
            'is_safe': type ~ " rlike '^(bigint|decimal)'",
            'keeps_value': "nvl(length(btrim(translate(string(" ~ value ~ "), '-.', ''), '0')), 0) <= 15",
        }) -%}
    {%- elif stored == 'timestamp' -%}
        {#- The session's time zone may skip an hour. -#}
        {%- do return({
            'is_safe': type ~ " in ('date', 'timestamp_ntz')",
            'keeps_value': 'startswith(string(try_cast(string(' ~ value ~ ') as timestamp)), string(' ~ value ~ ')) is not false',
        }) -%}
    {%- elif stored == 'string' -%}
        {#- In ANSI mode, the common type is the number. -#}
        {%- set is_safe -%}
            {{ type }} rlike '^(tiny|small|big)?int$' and typeof(coalesce(0, '')) = 'string'
        {%- endset -%}
        {%- do return({'is_safe': is_safe, 'keeps_value': 'true'}) -%}
    {%- endif -%}
    {%- do return(none) -%}
{%- endmacro %}
