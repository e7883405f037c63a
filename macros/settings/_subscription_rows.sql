{% macro _subscription_rows(input) -%}
    {#-
        Reads subscriptions from a table or files, one per row. Null columns are omitted. `match`, `correlate` and `ordered` hold JSON. In
        CSV, a quote inside quotes is doubled (RFC 4180).
    -#}
    {%- if input.relation is not none -%}
        {%- set source = input.relation -%}
    {%- else -%}
        {%- set options = {'mode': 'FAILFAST'} -%}
        {%- if input.format == 'csv' -%}{%- do options.update({'header': 'true', 'escape': '"'}) -%}{%- endif -%}
        {%- for option in input.options -%}{%- do options.update({option | lower: input.options[option]}) -%}{%- endfor -%}
        {%- set texts = [] -%}
        {%- for option in options -%}{%- do texts.append(option ~ ' ' ~ option_literal(input, option, options[option])) -%}{%- endfor -%}
        {%- set source = input.format ~ '.`' ~ input.path.replace('`', '``') ~ '` with (' ~ texts | join(', ') ~ ')' -%}
    {%- endif -%}
    {%- set place = input.setting ~ ('.path' if input.relation is none else '.relation') -%}
    {%- set problem = query_error('select name from ' ~ source) -%}
    {%- if problem is not none -%}
        {%- do setting_error(
            place, 'cannot be read: ' ~ problem, 'use an existing table, view, folder, file or glob that has the column name'
        ) -%}
    {%- endif -%}
    {%- set entries = [] -%}
    {%- for row in run_query('select to_json(struct(*)) from ' ~ source ~ ' order by name').rows -%}
        {%- set entry = fromjson(row[0]) -%}
        {%- for field in ['match', 'correlate', 'ordered'] if field in entry and entry[field] not in ['all', 'unrouted'] -%}
            {%- set given = entry[field] -%}
            {#- Spark merges the objects of a column into one type, which can change their values. -#}
            {%- set value = fromjson(given) if given is string else given if field == 'correlate' else none -%}
            {%- if value is none or value is string -%}
                {%- do setting_error(
                    input.setting ~ ' ' ~ entry.name ~ '.' ~ field,
                    'is ' ~ given | tojson ~ ', which is not valid JSON',
                    'write it as a JSON string' ~ (', such as [{"amount": {"ge": 1000}}], or use all or unrouted' if field == 'match')
                ) -%}
            {%- endif -%}
            {%- do entry.update({field: value}) -%}
        {%- endfor -%}
        {%- do entries.append(entry) -%}
    {%- endfor -%}
    {%- do return(_subscription_list(input.setting, entries)) -%}
{%- endmacro %}
