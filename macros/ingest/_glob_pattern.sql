{% macro _glob_pattern(glob) -%}
    {#-
        A Hadoop glob as a regular expression that begins with a slash, or '' for no glob. A wildcard matches no hidden name, as in a
        shell.
    -#}
    {%- set visible = '(?!(?<=/)[_.])' -%}
    {%- set meanings = {'*': visible ~ '[^/]*', '?': visible ~ '[^/]', '{': '(?:', '}': ')'} -%}
    {%- set parts = [] -%}
    {%- for token in modules.re.findall('(?s)\\\\.|\\[[^\\]]+\\]|.', modules.re.sub('/+', '/', '/' ~ glob).rstrip('/')) -%}
        {%- set in_braces = parts.count('(?:') > parts.count(')') -%}
        {%- if token == ',' and in_braces -%}
            {%- do parts.append('|') -%}
        {%- elif token in meanings and (token != '}' or in_braces) -%}
            {%- do parts.append(meanings[token]) -%}
        {%- elif token[0] == '[' and token | length > 1 -%}
            {%- do parts.append(visible ~ modules.re.sub('^\\[!', '[^', token)) -%}
        {%- else -%}
            {%- do parts.append(modules.re.escape(token[-1])) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(parts | join) -%}
{%- endmacro %}
