{#- dbt does not tell a macro what the model does with its result. These macros read the model's text for that, without its comments. -#}

{% macro names_in_model() -%}
    {#- The columns of the model's enforced contract, or else the words of its SQL. -#}
    {%- if (model.contract or {}).get('enforced') -%}{%- do return(model.columns | list) -%}{%- endif -%}
    {%- do return(modules.re.findall('\\w+', resequencer.model_code())) -%}
{%- endmacro %}

{% macro model_lists_columns() -%}
    {#- Whether a select around the macro names its columns, and so may rename or convert them. -#}
    {%- set listed = '(?:[*]\\s*except|\\b_remembered)\\b' -%}
    {%- set before_call = listed ~ '(?:(?!\\bfrom\\b).)*from[\\s(]*[{][{][-\\s]*resequencer' -%}
    {%- do return(modules.re.search('(?is)' ~ before_call ~ '|resequencer[.].*' ~ listed, resequencer.bare_model_code()) is not none) -%}
{%- endmacro %}

{% macro model_names_all_columns() -%}
    {#- Whether a select around the macro has no `*`. Only such a select names the internal columns. -#}
    {%- do return(modules.re.search('(_last_run|\\b_remembered)\\b', resequencer.model_code()) is not none) -%}
{%- endmacro %}

{% macro model_is_bare_call() -%}
    {#- Whether the model's result is that of a macro of this package, with at most a `select *` around it. -#}
    {%- set call = '[{][{][-\\s]*resequencer[.](?:(?![{][{]).)*[}][}]' -%}
    {%- set forms = [
        call,
        '\\bselect\\s+[*]\\s+from\\s*[(]\\s*' ~ call ~ '\\s*[)]',
        '\\b(\\w+)\\s+as\\s*[(]\\s*' ~ call ~ '\\s*[)]\\s*select\\s+[*]\\s+from\\s+\\1',
    ] -%}
    {%- do return(modules.re.search('(?is)(?:' ~ forms | join('|') ~ ')\\s*$', resequencer.model_code()) is not none) -%}
{%- endmacro %}

{% macro model_defines_column(name) -%}
    {%- do return(modules.re.search('(?i)\\bas\\s+`?' ~ modules.re.escape(name) ~ '\\b', resequencer.model_code()) is not none) -%}
{%- endmacro %}

{% macro configs_in_model() -%}
    {#- The names in the model's own calls of config(). -#}
    {%- set code, names = resequencer.bare_model_code(), [] -%}
    {%- for call in modules.re.findall('(?s)\\bconfig\\s*[(](.*?)[)]\\s*-?[}%][}]', code) -%}
        {%- do names.extend(modules.re.findall("(\\w+)['\"]?\\s*[=:]", call)) -%}
    {%- endfor -%}
    {%- do return(names) -%}
{%- endmacro %}

{% macro bare_model_code() -%}
    {#- The model's code without its quoted texts of several words. A hook in such a text would look like a call. -#}
    {%- do return(modules.re.sub("(?s)(['\"`]\\w+['\"`])|" ~ resequencer._quoted_text(), '\\1', resequencer.model_code())) -%}
{%- endmacro %}

{% macro model_code() -%}
    {%- set comments = '[{]#.*?#[}]|--[^\\n]*|/[*].*?[*]/' -%}
    {%- do return(modules.re.sub('(?s)(' ~ resequencer._quoted_text() ~ ')|' ~ comments, ' \\1', model.raw_code or '')) -%}
{%- endmacro %}

{% macro _quoted_text() -%}
    {%- do return("'(?:[^'\\\\]|\\\\.)*'" ~ '|"(?:[^"\\\\]|\\\\.)*"|`[^`]*`') -%}
{%- endmacro %}
