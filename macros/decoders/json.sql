{% macro json_messages(text) -%}
    {#-
        SQL that splits a JSON array, such as a batch of CloudEvents, into an array of JSON texts. Numbers stay as they were sent. Any other
        text, even an unreadable one, is one message, so that it fails instead of getting lost.
    -#}
    {%- set read = "from_json(concat('[', " ~ with_quoted_numbers('_text') ~ ", ',[]]'), 'array<array<string>>')" -%}
    {%- set elements = "transform(_read[0], _element -> coalesce(" ~ with_original_numbers('_element') ~ ", 'null'))" -%}
    {%- set found = with_value(
        '_read', read, 'case when size(_read) = 2 and _read[0] is not null then ' ~ elements ~ ' else array(_text) end'
    ) -%}
    {%- set found = with_value('_text', text, with_value('_is_marked', _can_quote_numbers(), found)) -%}
    {%- do return("filter(" ~ found ~ ", _element -> trim(_element) <> '')") -%}
{%- endmacro %}

{% macro with_json_fields(text, result) -%}
    {#-
        SQL for `result`, a string computed from `_json`. `_json` is the fields of a JSON object as a map<string,string>, or null unless the
        text is exactly one object. Spark's reader would turn 4.20 into 4.2, so numbers are first marked and quoted; `with_original_numbers`
        removes the marks. A text that already contains the mark, a private-use character, is read without marking.
    -#}
    {#- The text is wrapped in brackets, because Spark ignores text after an object. -#}
    {%- set read = "from_json(concat('[', " ~ with_quoted_numbers('_text') ~ ", ',{}]'), 'array<map<string,string>>')" -%}
    {%- set fields = with_value('_read', read, 'case when size(_read) = 2 then _read[0] end') -%}
    {%- set found = with_value('_found', with_value('_json', fields, result), with_original_numbers('_found')) -%}
    {%- do return(with_value('_text', text, with_value('_is_marked', _can_quote_numbers(), found))) -%}
{%- endmacro %}

{% macro with_original_numbers(value) -%}
    {#- SQL that restores the numbers as they were sent in a value read by with_json_fields. -#}
    {%- do return('if(_is_marked, ' ~ unquote_json_numbers(value) ~ ', ' ~ value ~ ')') -%}
{%- endmacro %}

{% macro _can_quote_numbers() -%}
    {#- SQL: whether the numbers of the JSON `_text` can be marked, which requires that it does not contain the mark. -#}
    {%- do return('not (' ~ has_number_mark('_text', 'lower(_text)') ~ ')') -%}
{%- endmacro %}

{% macro with_quoted_numbers(text) -%}
    {#- SQL that marks the numbers of a JSON text if `_is_marked`. A text that is already marked is unchanged. -#}
    {%- do return('if(_is_marked, ' ~ quote_json_numbers(text) ~ ', ' ~ text ~ ')') -%}
{%- endmacro %}

{% macro base64_text(text) -%}
    {#- SQL that decodes Base64 to a string. If the result is not valid UTF-8, it returns the input. -#}
    {%- do return(
        with_value('_encoded', text, "coalesce(try_validate_utf8(cast(try_to_binary(_encoded, 'base64') as string)), _encoded)")
    ) -%}
{%- endmacro %}
