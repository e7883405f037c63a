{% macro template_expression(template, missing=none) -%}
    {#-
        SQL for a ##name## template. A name is a canonical column, or else a property. A missing name makes the result null, or is replaced
        by `missing`.
    -#}
    {%- set parts = [] -%}
    {%- for part in modules.re.split('(##[^#]+##)', template) if part != '' -%}
        {%- if part.startswith('##') and part.endswith('##') and part | length > 4 -%}
            {%- set name = part[2:-2] -%}
            {%- set value = field_expression(name) -%}
            {%- do parts.append(value if missing is none else 'coalesce(' ~ value ~ ', ' ~ sql_text(missing) ~ ')') -%}
        {%- else -%}
            {%- do parts.append(sql_text(part)) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- if not parts -%}
        {%- do return("''") -%}
    {%- endif -%}
    {%- do return(parts[0] if parts | length == 1 else 'concat(' ~ parts | join(', ') ~ ')') -%}
{%- endmacro %}

{% macro field_expression(name) -%}
    {#- SQL for a name in a template, as a string: a canonical column, or else a property. -#}
    {%- if name in canonical_columns() and name not in ['properties', 'parts'] -%}
        {%- do return('cast(' ~ name ~ ' as string)') -%}
    {%- endif -%}
    {%- do return('try_element_at(properties, ' ~ sql_text(name) ~ ')') -%}
{%- endmacro %}

{% macro substitution_expression(expression, substitution, on_exit=false) -%}
    {#-
        SQL that applies a substitution to a string; null stays null. A repeated group can overflow Java's stack, which no `try` catches.
        With `on_exit`, no run is there to set the record aside, so the substitution is called by reflection, whose errors can be caught.
        Reflection turns null into the string 'null', so the caller must then check for null. Spark 4.3 cannot interpret it in a lambda.
    -#}
    {%- if substitution is none -%}
        {%- do return(expression) -%}
    {%- endif -%}
    {%- set how = sql_text(substitution.pattern) ~ ', ' ~ sql_text(substitution.replacement) -%}
    {%- set unescaped = modules.re.sub('\\\\.', '_', substitution.pattern) -%}
    {%- if on_exit and modules.re.search('\\)(?:[*+]|\\{\\d+,\\d*\\})(?!\\+)', unescaped) -%}
        {%- do return("reflect('org.apache.commons.lang3.RegExUtils', 'replaceAll', " ~ expression ~ ', ' ~ how ~ ')') -%}
    {%- endif -%}
    {%- do return('regexp_replace(' ~ expression ~ ', ' ~ how ~ ')') -%}
{%- endmacro %}
