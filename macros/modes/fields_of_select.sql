{% macro fields_of_select(select_list, fields) -%}
    {#-
        Splits `expression as field, ...` into {field: expression}, and removes its `--` comments. Each name must be one of `fields`.
        A regex finds the commas outside of parentheses and quotes, so the layout does not matter. It follows 32 levels of parentheses.
    -#}
    {%- set quoted = "'(?:[^'\\\\]|\\\\.)*'" ~ '|"(?:[^"\\\\]|\\\\.)*"' -%}
    {%- set in_parentheses = ('\\((?:[^()\'"]|' ~ quoted ~ '|') * 32 ~ '(?!)' ~ ')*\\)' * 32 -%}
    {%- set sql = modules.re.sub('(' ~ quoted ~ ')|--.*', '\\1', select_list).strip().rstrip(',') -%}
    {%- set items = modules.re.findall('(?:[^,()\'"]|' ~ quoted ~ '|' ~ in_parentheses ~ ')+', sql) -%}
    {%- if items | join(',') != sql -%}
        {%- do exceptions.raise_compiler_error('A parenthesis, quote or comma is out of place in: ' ~ sql) -%}
    {%- endif -%}
    {%- set values = {} -%}
    {%- for item in items -%}
        {%- set words = item.strip().rsplit(none, 2) -%}
        {%- if words | length < 3 or words[1] | lower != 'as' -%}
            {%- do exceptions.raise_compiler_error('Expected `expression as field`, but found: ' ~ item | trim) -%}
        {%- elif words[2] not in fields -%}
            {%- do exceptions.raise_compiler_error('Unknown field ' ~ words[2] ~ '. The fields are: ' ~ fields | join(', ')) -%}
        {%- elif words[2] in values -%}
            {%- do exceptions.raise_compiler_error('The field ' ~ words[2] ~ ' is set twice.') -%}
        {%- endif -%}
        {%- do values.update({words[2]: words[0]}) -%}
    {%- endfor -%}
    {%- do return(values) -%}
{%- endmacro %}
