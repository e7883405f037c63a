{% macro read_rows(relation, rule, plan) -%}
    {#- The steps up to `_valid_rows`. A later run adds the column `stored`, which is null for a row of the input. -#}
    {%- set names, cursor, schema = plan.names, plan.cursor, plan.schema -%}
    {%- set keeps_load = resequencer.keeps_load(plan) -%}
    {#- The union must not convert these values if the two sides may have other types. -#}
    {%- set given = dict(rule) -%}
    {%- for name in ['is_last', 'total'] + ([] if rule.is_sorted else ['number']) if rule[name] and not schema.has_stored_types -%}
        {%- do given.update({name: 'string(' ~ rule[name] ~ ')'}) -%}
    {%- endfor -%}
    {%- set both -%}
        (
            select * from _input_rows
            union all
            select * from _stored_rows
        )
    {%- endset -%}
    {%- if cursor.open_loads -%}
    {{ cursor.open_loads }}

    {% endif -%}
    _input_rows as (

        {%- if cursor.unread_filter == 'true' %}

        -- One row per input row, with the values of the arguments.
        {%- else %}

        -- The input's rows above the cursor, and those of older loads that may lack a verdict, with the values of the arguments.
        {%- endif %}
        select
            {{ resequencer.given_values(dict(given, sequence_key=schema.sequence_key), resequencer._stops(rule, plan)) }}
            {%- if keeps_load %}
            {{ rule.loaded_at }} as load,
            {%- endif %}
            {%- if plan.exists %}
            null as stored,
            {%- endif %}
            {{ schema.input_row }} as input_row
        from {{ relation }}
        {%- if cursor.unread_filter != 'true' %}
        where {{ cursor.unread_filter }}
        {%- endif %}

    ),
    {%- if plan.exists %}

    _stored_rows as (

        -- The model's pending rows{{ ', and its rows of those loads' if cursor.rereads }}. Only a row with an open key can change.
        select
            {{ resequencer.given_values(resequencer.with_stored_content(dict(given, arrived_at='null'), names)) }}
            {%- if keeps_load %}
            {{ rule.loaded_at }} as load,
            {%- endif %}
            struct({{ names.arrived_us }} as arrived_us, {{ resequencer._key_if_open(plan) }} as open_key, {{ names.reason }} as reason
                {%- if cursor.has_edits %},
                {{ names.verdict }} = 'pending' as is_pending
                {%- endif %}) as stored,
            {{ schema.stored_row }} as input_row
        from {{ this }}
        {#- Unlike the partition column `verdict`, `settled_run` lets Spark skip files for both conditions. #}
        {%- if plan.is_idle %}
        where false
        {%- elif cursor.rereads %}
        where {{ names.settled_run }} is null or {{ cursor.unread_filter }}
        {%- else %}
        where {{ names.verdict }} = 'pending'
        {%- endif %}

    ),

    {{ resequencer.typed_rows(rule, both, 'stored.arrived_us') }}
    {%- else %}

    {{ resequencer.typed_rows(rule) }}
    {%- endif %}

    {% set kept = {
        'load': keeps_load, 'stored': plan.exists, 'given_number': plan.is_guarded or plan.checks_load or rule.is_sorted,
        'given_time': plan.checks_load,
    } -%}
    {{ resequencer.valid_rows(
        rule, kept.items() | selectattr(1) | map('first') | list, plan.clock_us, arrivals=resequencer._new_arrivals(plan)
    ) }}
{%- endmacro %}

{% macro _key_if_open(plan) -%}
    {%- set names = plan.names -%}
    {%- if not plan.cursor.rereads -%}{%- do return(names.row_key) -%}{%- endif -%}
    {%- set is_failure = ' or ' ~ names.verdict ~ " = 'failure' and " ~ names.reason ~ " <> 'rejected'" -%}
    if({{ names.settled_run }} is null{{ is_failure if plan.cursor.has_edits and resequencer.can_correct_failures(names) }},
                {{ names.row_key }}, null)
{%- endmacro %}

{% macro _new_arrivals(plan) -%}
    {#- Only a new row moves the clock. An input row that is read again has a stored row with its time, or lies before the clock. -#}
    {%- if not plan.exists -%}
        _typed_rows
    {%- elif plan.cursor.rereads -%}
        (
            select arrived_us from _typed_rows
            {%- if plan.clock_us is not none %} where arrived_us > {{ plan.clock_us }}{% endif %}
            group by arrived_us having count_if(stored is null) > count(stored)
        )
    {%- else -%}
        _typed_rows where stored is null
    {%- endif -%}
{%- endmacro %}

{% macro keeps_load(plan) -%}
    {#- The query needs each row's load to recognize a stored row, to check the load, or to move the cursor. -#}
    {%- do return((plan.exists and plan.cursor.rereads) or plan.checks_load or not plan.cursor.is_fixed) -%}
{%- endmacro %}

{% macro same_load(cursor) -%}
    {#- SQL over `load` that is equal for the rows of one load. Text may spell a time in several ways. -#}
    {%- if not resequencer.is_text_load(cursor.input_type) -%}{%- do return('load') -%}{%- endif -%}
    coalesce(string({{ resequencer.load_number('load', 'string') }}), load)
{%- endmacro %}

{% macro _stops(rule, plan) -%}
    {#- Branches of a `case` over an input row, for the checks that no earlier query could make. -#}
    {%- set cursor = plan.cursor -%}
    {{ resequencer.stop_at_changed_input(plan.schema) | trim }}
                {%- if not cursor.is_fixed and not resequencer.always_fits_bigint(cursor.input_type) %}
                when {{ resequencer.is_time_of_query(rule.loaded_at, cursor.input_type) }}
                    then raise_error('{{ resequencer.time_of_query_error() }}')
                {%- endif %}
{%- endmacro %}
