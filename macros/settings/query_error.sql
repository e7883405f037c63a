{% macro query_error(query) -%}
    {#-
        Spark's error for a query, or none. EXPLAIN returns an analysis error as rows, so the caller can report it with the setting that
        caused it. Only a plan that begins with an operator is a success: some errors come under the plan's heading, too.
    -#}
    {%- set text = run_query('explain ' ~ query).rows | map(attribute=0) | select | join('\n') | trim -%}
    {%- if modules.re.match('== Physical Plan ==\\s+(?:[*!]|[(][0-9]+[)] )*(?!\\w*(?:Exception|Error)\\b)[A-Z]\\w*(?:[\\s(]|$)', text) -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set heading = '^(?:Error occurred during query planning:?|== Physical Plan ==\\s*(?:[\\w.$]+Exception: )?)' -%}
    {%- do return(modules.re.sub(heading, '', text).replace('\n', ' ') | trim or 'Spark gave neither a plan nor a cause') -%}
{%- endmacro %}
