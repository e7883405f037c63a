{% macro message_field(names, places=[]) -%}
    {#-
        SQL for the first non-null field with one of the names, in `_json` (with_json_fields) or in the nested objects that `places` names.
        Names and places must be given in lowercase without _ and -. Fields are compared in that form, so SequenceNumber, sequence_number
        and sequence-number are equal.
    -#}
    {%- set maps = 'array(_json)' ~ (', ' ~ message_maps(places) if places else '') -%}
    {%- set one = 'get(filter(map_entries(_map), _entry -> _entry.value is not null and ' ~ normalized_name('_entry.key') ~ ' in '
        ~ sql_texts(names) ~ '), 0).value' -%}
    {%- set found = 'get(filter(transform(concat(' ~ maps ~ '), _map -> ' ~ one ~ '), _value -> _value is not null), 0)' -%}
    {%- do return(with_value('_typed', found, unwrapped_jms_property('_typed'))) -%}
{%- endmacro %}

{% macro message_property(name, places) -%}
    {#- SQL over `_json` for a property that the sender has set. It looks in the places first, and then in the message's own fields. -#}
    {%- set found = 'get(filter(transform(concat(' ~ message_maps(places) ~ ', array(_json)), _map -> '
        ~ map_field('_map', sql_text(name)) ~ '), _value -> _value is not null), 0)' -%}
    {%- do return(with_value('_typed', found, unwrapped_jms_property('_typed'))) -%}
{%- endmacro %}

{% macro message_properties(places) -%}
    {#-
        SQL over `_json` for all properties in the places, as a JSON object of strings. The first of duplicate names wins. Null if there are
        none.
    -#}
    {%- set entries = 'flatten(transform(' ~ message_maps(places) ~ ', _map -> map_entries(_map)))' -%}
    {%- set texts = "transform(" ~ entries ~ ", _entry -> named_struct('key', _entry.key, 'value', "
        ~ with_original_numbers(unwrapped_jms_property('_entry.value')) ~ '))' -%}
    {%- set single = 'filter(_texts, (_entry, _place) -> _entry.value is not null and not exists(slice(_texts, 1, _place), _other ->'
    ' _other.key = _entry.key))' -%}
    {%- do return(
        with_value(
            '_texts', texts, with_value('_single', single, 'case when size(_single) > 0 then to_json(map_from_entries(_single)) end')
        )
    ) -%}
{%- endmacro %}

{% macro message_maps(places) -%}
    {#-
        SQL for an array of map<string,string>: the objects, or JSON texts of objects, in the fields of `_json` (with_json_fields) that are
        named in the places. Places must be given in lowercase without _ and -.
    -#}
    {%- set fields = 'filter(map_entries(_json), _entry -> ' ~ normalized_name('_entry.key') ~ ' in ' ~ sql_texts(places) ~ ')' -%}
    {%- do return(
        'filter(transform(' ~ fields ~ ", _entry -> from_json(" ~ with_quoted_numbers('_entry.value')
        ~ ", 'map<string,string>')), _map -> _map is not null)"
    ) -%}
{%- endmacro %}

{% macro message_number(number) -%}
    {#- SQL that decodes a 64-bit number that JavaScript wrote as two halves: {"low": 7, "high": 1}. Any other text is unchanged. -#}
    {%- set low = "try_cast(get_json_object(_number, '$.low') as bigint)" -%}
    {%- set high = "try_cast(get_json_object(_number, '$.high') as bigint)" -%}
    {%- set whole = 'cast(shiftleft(' ~ high ~ ', 32) + (' ~ low ~ ' & 4294967295) as string)' -%}
    {%- do return(with_value('_number', with_original_numbers(number), "if(startswith(_number, '{\"low\"'), " ~ whole ~ ', _number)')) -%}
{%- endmacro %}

{% macro message_time(time) -%}
    {#-
        SQL that converts a message time in milliseconds since 1970, or in the form /Date(…)/, to a time string. 0 means unset and gives
        null.
    -#}
    {%- set digits = "regexp_extract(_time, '^(?:/Date[(])?([0-9]{9,15})(?:[)]/)?$', 1)" -%}
    {%- set as_time = utc_text('timestamp_millis(try_cast(_millis as bigint))') -%}
    {%- set found = with_value(
        '_millis', digits, "case when _time = '0' then cast(null as string) when _millis <> '' then " ~ as_time ~ ' else _time end'
    ) -%}
    {%- do return(with_value('_time', with_original_numbers(time), found)) -%}
{%- endmacro %}

{% macro normalized_name(name) -%}
    {#- SQL for a name in lowercase, without _ and -. -#}
    {%- do return('translate(lower(' ~ name ~ "), '_-', '')") -%}
{%- endmacro %}
