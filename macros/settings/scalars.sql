{% macro integer_setting(setting, value, bounds={}) -%}
    {#- Checks a whole number of 64 bits. `bounds` may have `least` and `most`, like an entry of settings_table. -#}
    {%- set least, most = bounds.get('least'), bounds.get('most') -%}
    {%- if value is boolean or not modules.re.fullmatch('-?\\d{1,19}', value | string) -%}
        {%- do setting_error(setting, 'is ' ~ value | tojson, 'use a whole number') -%}
    {%- endif -%}
    {%- set number = value | int -%}
    {%- if (least is not none and number < least) or (most is not none and number > most)
        or number > 9223372036854775807 or number < -9223372036854775808 -%}
        {%- do setting_error(
            setting,
            'is ' ~ number,
            'use a whole number' ~ (' of at least ' ~ least if least is not none else '')
            ~ (' and at most ' ~ most if most is not none else ' of 64 bits')
        ) -%}
    {%- endif -%}
    {%- do return(number) -%}
{%- endmacro %}

{% macro number_setting(setting, value, below=none, or_zero=false) -%}
    {#- Checks a number above 0, which may have a fraction. `or_zero` allows 0, and `below` is an exclusive upper bound. -#}
    {%- set remedy = ('use 0 or a number above 0' if or_zero else 'use a number above 0') ~ (' and below ' ~ below if below is not none) -%}
    {#- Large and small floats are written with an exponent and its sign: 1e+16, 1e-07. -#}
    {%- if value is boolean or not modules.re.fullmatch('\\d+(\\.\\d+)?([eE][+-]?\\d+)?', value | string) -%}
        {%- do setting_error(setting, 'is ' ~ value | tojson, remedy) -%}
    {%- endif -%}
    {%- set number = value | string | float -%}
    {%- if below is none and number > 1e300 -%}
        {%- do setting_error(setting, 'is ' ~ value ~ ', which is too large', remedy ~ ', at most 1e300') -%}
    {%- endif -%}
    {%- if number < 0 or (number == 0 and not or_zero) or (below is not none and number >= below) -%}
        {%- do setting_error(setting, 'is ' ~ value, remedy) -%}
    {%- endif -%}
    {%- do return(number) -%}
{%- endmacro %}

{% macro boolean_setting(setting, value) -%}
    {%- if (value | string | lower) not in ['true', 'false'] -%}
        {%- do setting_error(setting, 'is ' ~ value | tojson, 'use true or false') -%}
    {%- endif -%}
    {%- do return((value | string | lower) == 'true') -%}
{%- endmacro %}

{% macro choice_setting(setting, value, choices) -%}
    {#- Checks that a value is one of `choices`. The error suggests the nearest one. -#}
    {%- if value not in choices -%}
        {%- set near = nearest_name(value | string, choices) -%}
        {%- do setting_error(
            setting,
            'is ' ~ value | tojson ~ ('; did you mean ' ~ near ~ '?' if near and choices | length > 1 else ''),
            'use ' ~ ('one of ' if choices | length > 1) ~ choices | join(', ')
        ) -%}
    {%- endif -%}
    {%- do return(value) -%}
{%- endmacro %}

{% macro name_setting(setting, value) -%}
    {#- Checks a user-defined name of a ruleset, an order group or an outlet. -#}
    {%- if value is not string or not modules.re.fullmatch('[\\w.:-]{1,200}', value) -%}
        {%- do setting_error(setting, 'is ' ~ value | tojson, 'use letters, digits and any of _ . : -') -%}
    {%- endif -%}
    {%- do return(value) -%}
{%- endmacro %}

{% macro names_setting(setting, value) -%}
    {#- A list of names of properties. -#}
    {%- if value is none -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- if value is string or value is mapping or value is not iterable -%}
        {%- do setting_error(setting, 'is not a list', 'use a list of property names, such as [type, region]') -%}
    {%- endif -%}
    {%- for name in value -%}
        {%- if name is not string or not name -%}
            {%- do setting_error(setting ~ '[' ~ loop.index0 ~ ']', 'is ' ~ name | tojson, 'use the name of a property') -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(value) -%}
{%- endmacro %}

{% macro timestamp_setting(setting, value, or_now=false) -%}
    {#-
        The text of a timestamp, or none. `or_now` also allows `now` and `newest`. A timestamp without a zone is UTC. Spark checks it where
        it is read.
    -#}
    {%- if value is none and not or_now -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set text = value | string | trim -%}
    {%- if not (or_now and text in ['now', 'newest']) and not modules.re.fullmatch(
        '\\d{4,6}-\\d{2}-\\d{2}([T ]\\d{2}:\\d{2}(:\\d{2}(\\.\\d{1,9})?)?)?\\s?(Z|UTC|[+-]\\d{2}:?\\d{2})?', text
    ) -%}
        {%- do setting_error(
            setting, 'is ' ~ text | tojson, 'use ' ~ ('now, newest, or ' if or_now) ~ 'a timestamp such as 2026-01-31T12:00:00Z'
        ) -%}
    {%- endif -%}
    {%- do return(text) -%}
{%- endmacro %}

{% macro duration_us(setting, value) -%}
    {#- A duration such as 500ms, 30s, 10m, 2h or 1d in microseconds. `0` needs no unit. -#}
    {%- set text, duration = value | string | trim, microseconds_of_duration(value | string | trim) -%}
    {%- if duration is none -%}
        {%- do setting_error(setting, 'is ' ~ text | tojson, 'use a whole number with a unit: 500ms, 30s, 10m, 2h or 1d') -%}
    {%- endif -%}
    {%- if duration > microseconds_of_duration('36500d') -%}
        {%- do setting_error(setting, 'is ' ~ text, 'use at most 36500d, or remove it to wait forever') -%}
    {%- endif -%}
    {%- do return(duration) -%}
{%- endmacro %}

{% macro plain_decimal(value) -%}
    {#-
        The canonical decimal text of a number: 1e3 gives 1000, and redundant zeros (007, 1000.0) are removed. None unless it is a decimal
        with at most 20 digits before the point and 18 after it.
    -#}
    {%- set parts = modules.re.fullmatch(
        '\\s*([+-]?)(?:([0-9]+)\\.?([0-9]*)|\\.([0-9]+))(?:[eE]([+-]?[0-9]{1,9}))?\\s*', value | string
    ) -%}
    {%- if not parts -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set whole = parts.group(2) or '' -%}
    {%- set written = whole ~ (parts.group(3) or parts.group(4) or '') -%}
    {%- set digits = written.lstrip('0') -%}
    {#- The number of digits before the point. A negative value is the number of zeros after the point. -#}
    {%- set point = (whole | length) + (parts.group(5) or 0) | int - (written | length - digits | length) -%}
    {%- set digits = digits.rstrip('0') -%}
    {%- if not digits -%}
        {%- do return('0') -%}
    {%- endif -%}
    {%- if point > 20 or digits | length - point > 18 -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set before = (digits ~ '0' * (point - digits | length))[:point] if point > 0 else '0' -%}
    {%- set behind = digits[point:] if point > 0 else '0' * -point ~ digits -%}
    {%- do return(('-' if parts.group(1) == '-' else '') ~ before ~ ('.' ~ behind if behind else '')) -%}
{%- endmacro %}

{% macro expression_setting(setting, value) -%}
    {#- A SQL expression, or none. Spark checks it where it is used. -#}
    {%- if value is not none and (value is not string or not value | trim) -%}
        {%- do setting_error(setting, 'is ' ~ value | tojson, "use a SQL expression, such as properties['tenant']") -%}
    {%- endif -%}
    {%- do return(value) -%}
{%- endmacro %}

{% macro expand_macro_calls(expression) -%}
    {#- Expands the macro calls in double braces in an expression of the settings, because dbt does not render vars. -#}
    {%- do return(cached('with_macros', _render_macro_calls, [expression]) if execute and '{{' in expression | string else expression) -%}
{%- endmacro %}

{% macro _render_macro_calls(expression) -%}
    {#- The uncached result of expand_macro_calls. -#}
    {%- do return(render(expression) | trim) -%}
{%- endmacro %}
