{% macro fold_in_parts(items, start, fields, finished) -%}
    {#-
        Spark's `aggregate` over `items`, for a state that collects results in arrays. The call block holds the lambda of one step.
        Spark copies the state at each step, so the results are set aside after every 32 items, and again after every 4,096.
        `finished` is {array field: SQL for whether later steps can do without its element `result`}.
    -#}
    {%- set step = caller() -%}
    {%- set ns = namespace(fold=step) -%}
    {%- for level, items_of_level in [('part', 'part'), ('block', _slices('block', 32))] -%}
        {%- set needed, joined = {}, {} -%}
        {%- for field, is_finished in finished.items() -%}
            {%- set earlier = 'before_' ~ level ~ '.' ~ field -%}
            {%- do needed.update({field: 'filter(' ~ earlier ~ ', result -> not (' ~ is_finished ~ '))'}) -%}
            {%- do joined.update({field: 'concat(filter(' ~ earlier ~ ', result -> ' ~ is_finished ~ '), after.' ~ field ~ ')'}) -%}
        {%- endfor -%}
        {%- set fold -%}
            (before_{{ level }}, {{ level }}) -> aggregate(
                {{ items_of_level }},
                {{ row_with('before_' ~ level, fields, **needed) }},
                {{ ns.fold }},
                after -> {{ row_with('after', fields, **joined) }}
            )
        {%- endset -%}
        {%- set ns.fold = fold -%}
    {%- endfor -%}
    aggregate({{ _slices(items, 4096) }}, {{ start }}, {{ ns.fold }})
{%- endmacro %}

{% macro _slices(items, size) -%}
    transform(sequence(0, size({{ items }}) div {{ size }}), nth -> slice({{ items }}, {{ size }} * nth + 1, {{ size }}))
{%- endmacro %}
