{% macro fold_in_parts(items, start, fields, finished) -%}
    {#-
        Spark's `aggregate` over `items`, for a state that collects results in arrays. The call block holds the lambda of one step.
        Spark copies the state at each step, so the results are set aside after every 32 items, and again after every 4,096.
        `fields` has the state's fields. `finished` is {array field: SQL for whether later steps can do without its element `result`}.
    -#}
    {%- set step = caller() -%}
    {%- set ns = namespace(fold=step) -%}
    {%- for level, items_of_level in [('part', 'part'), ('block', resequencer._slices('block', 32))] -%}
        {%- set needed, joined = [], [] -%}
        {%- for field in fields -%}
            {%- set earlier, later, is_finished = 'before_' ~ level ~ '.' ~ field, 'after.' ~ field, finished.get(field) -%}
            {%- set open = 'filter(' ~ earlier ~ ', result -> not (' ~ is_finished ~ '))' if is_finished else earlier -%}
            {%- set all = 'concat(filter(' ~ earlier ~ ', result -> ' ~ is_finished ~ '), ' ~ later ~ ')' if is_finished else later -%}
            {%- do needed.append(open ~ ' as ' ~ field) -%}
            {%- do joined.append(all ~ ' as ' ~ field) -%}
        {%- endfor -%}
        {%- set fold -%}
            (before_{{ level }}, {{ level }}) -> aggregate(
                {{ items_of_level }},
                struct({{ needed | join(', ') }}),
                {{ ns.fold }},
                after -> struct({{ joined | join(', ') }})
            )
        {%- endset -%}
        {%- set ns.fold = fold -%}
    {%- endfor -%}
    aggregate({{ resequencer._slices(items, 4096) }}, {{ start }}, {{ ns.fold }})
{%- endmacro %}

{% macro _slices(items, size) -%}
    {#- SQL that splits an array into arrays of `size` items. The last one is shorter, and may be empty. -#}
    transform(sequence(0, size({{ items }}) div {{ size }}), nth -> slice({{ items }}, {{ size }} * nth + 1, {{ size }}))
{%- endmacro %}
