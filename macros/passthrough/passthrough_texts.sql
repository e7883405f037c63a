{% macro passthrough_texts(fields) -%}
    {#- The ledger stores texts, and the outlets cast them. So a new field or a new type changes no stored schema. -#}
    {%- set entries = [] -%}
    {%- for column in passthrough_columns() | unique(case_sensitive=true, attribute='name') -%}
        {%- set found = namespace(text=quoted_name(column.path[0])) -%}
        {%- if reads_rows() or settings().landing.format == 'text' -%}
            {%- set is_plain = modules.re.match('string|boolean|(tiny|small|big)?int$|decimal|double', fields.get(column.path[0], '')) -%}
            {%- set found.text = 'cast(' ~ found.text ~ ' as string)' if is_plain else _text_of_value(found.text) -%}
        {%- else -%}
            {%- set found.text = field_text(column.path[:1], fields) -%}
        {%- endif -%}
        {%- for name in column.path[1:] -%}
            {%- set within = field_of(exact_map('_parent'), sql_text(name)) -%}
            {%- set found.text = 'transform(array(' ~ found.text ~ '), _parent -> ' ~ within ~ ')[0]' -%}
        {%- endfor -%}
        {%- do entries.append(sql_text(column.name) ~ ', ' ~ found.text) -%}
    {%- endfor -%}
    {%- do return('map(' ~ entries | join(', ') ~ ')') -%}
{%- endmacro %}
