{% macro exact_json(struct) -%}
    {#- JSON that keeps microseconds, and is the same in every time zone. -#}
    to_json({{ struct }}, map({{ resequencer._json_time_options() }}))
{%- endmacro %}

{% macro from_exact_json(text, example) -%}
    {{ resequencer.from_json_as(text, 'typeof(' ~ example ~ ')') }}
{%- endmacro %}

{% macro from_json_as(text, type) -%}
    {#-
        Reads exact_json into a type, given as SQL for its text. Fields are matched by name, so the type may have gained or lost some.
        Spark prints the names in a type without quotes, and reads the keys of a map only as text.
    -#}
    from_json(
        {{ text }},
        regexp_replace(regexp_replace({{ type }}, '([<,])([^<>,:]+):', '$1`$2`:'), 'map<[a-z_]+([(].*?[)])?,', 'map<string,'),
        map('mode', 'FAILFAST', {{ resequencer._json_time_options() }})
    )
{%- endmacro %}

{% macro is_changed_by_json(type) -%}
    {#- Whether a value of this type can come back from JSON with other types inside. -#}
    {%- do return(modules.re.search('map<|(^|[<:,])variant($|[>,])', type | replace('map<string', '')) is not none) -%}
{%- endmacro %}

{% macro _json_time_options() -%}
    'timeZone', 'UTC', 'timestampFormat', 'yyyy-MM-dd HH:mm:ss.SSSSSS', 'timestampNTZFormat', 'yyyy-MM-dd HH:mm:ss.SSSSSS'
{%- endmacro %}
