{% macro _text_of_value(value) -%}
    {#- JSON writes times in UTC, bytes in base64 and nested values whole. A cast to string does none of that. -#}
    transform(
        array({{ tried_text(as_json("named_struct('v', " ~ value ~ ')')) }}),
        _object -> case
            when startswith(_object, '{"v":"') then get_json_object(_object, '$.v')
            when _object not in ('{}', '{"v":null}') then substring(_object, 6, length(_object) - 6)
        end
    )[0]
{%- endmacro %}
