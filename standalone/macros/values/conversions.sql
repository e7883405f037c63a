{#-
    How a value becomes a number, a time or a load, in the model and in the ledger.
    Each macro takes SQL and its type, or none if that is not known.
    A conversion is a table of {pattern of types: SQL}. Its last entry works for any type, so it also serves an unknown one.
    An invalid value gives null, with ANSI mode on or off.
-#}

{% macro exact_boolean(sql, type=none) -%}
    {%- do return(resequencer.conversion(type, {
        'boolean': resequencer.operand(sql),
        '.*': 'try_cast(' ~ resequencer.text_of(sql, type) ~ ' as boolean)',
    })) -%}
{%- endmacro %}

{% macro is_empty(sql, type=none) -%}
    {%- do return(resequencer.conversion(type, {
        '\\w*int|decimal.*|float|double|boolean|date|timestamp\\w*': resequencer.operand(sql) ~ ' is null',
        '.*': 'coalesce(' ~ resequencer.text_of(sql, type) ~ ", '') = ''",
    })) -%}
{%- endmacro %}

{% macro is_ordered_exactly(type) -%}
    {#- Whether Spark can sort and hash the type, and tells all of its values apart. Other types must become text first. -#}
    {%- do return(not modules.re.search('map<| collate | more field|(^|[<:,])(variant|interval|geo\\w+|udt|vector|matrix)\\b', type)) -%}
{%- endmacro %}

{% macro operand(sql) -%}
    {#- The SQL in parentheses, unless it is a name or a plain call. -#}
    {%- do return(sql if modules.re.fullmatch('[\\w.]+|`[^`]+`|\\w+[(][\\w.]*[)]', sql | string) else '(' ~ sql ~ ')') -%}
{%- endmacro %}

{% macro conversion(type, conversions) -%}
    {%- for pattern, sql in conversions.items() -%}
        {%- if modules.re.fullmatch('(?s)' ~ pattern, resequencer._plain_text_type(type)) -%}{%- do return(sql) -%}{%- endif -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro _plain_text_type(type) -%}
    {%- do return(modules.re.sub('^(var)?char[(][0-9]+[)]$', 'string', type or '')) -%}
{%- endmacro %}

{% macro text_of(sql, type) -%}
    {%- do return(resequencer.operand(sql) if resequencer._plain_text_type(type) == 'string' else 'string(' ~ sql ~ ')') -%}
{%- endmacro %}
