{% macro formatted_rows(relation, with_faults=false) -%}
    {#-
        Formats released messages as their rulesets specify. The relation needs ruleset, message_type, properties, body and is_stand_in.
        set_properties comes first, and reads the original message. Each operation of `format` then reads the previous result. A missing
        name is an empty string in a template. An operation without a template leaves a missing field missing. A value that causes a Spark
        error is null, and `with_faults` lists it in the column format_faults. If no ruleset formats, the relation is unchanged.
    -#}
    {%- set steps = [] -%}
    {%- set rulesets = settings().rulesets -%}
    {%- if rulesets | map(attribute='set_properties') | select | list -%}
        {%- do steps.append('set') -%}
    {%- endif -%}
    {%- for place in range(rulesets | map(attribute='format') | map('length') | max) -%}{%- do steps.append(place) -%}{%- endfor -%}
    {%- set expression = namespace(relation=relation) -%}
    {%- for step in steps -%}
        {%- set expression.relation -%}
            (
        select
            * except (message_type, properties, body{{ ', format_faults' if with_faults and not loop.first }}),
            {% if with_faults -%}
            {{
                _format_faults(step) ~ ' as format_faults' if loop.first
                else 'concat(format_faults, ' ~ _format_faults(step) ~ ') as format_faults'
            }},
            {% endif -%}
            {{ _formatted_field('message_type', step) }} as message_type,
            {{ _formatted_field('properties', step) }} as properties,
            {{ _formatted_field('body', step) }} as body
        from {{ expression.relation }}
            ) as formatted
        {%- endset -%}
    {%- endfor -%}
    {%- do return(expression.relation | trim) -%}
{%- endmacro %}

{% macro _formatted_field(column, step) -%}
    {#- SQL for a column after one formatting step (format_values). A value that causes a Spark error is null. -#}
    {%- set branches = {} -%}
    {%- for ruleset in settings().rulesets -%}
        {%- set values = {} -%}
        {%- for field,
            value in format_values(ruleset, step).items()
            if column == (field if step != 'set' and field in ['body', 'message_type'] else 'properties') -%}
            {%- do values.update({field: try_as_string(value)}) -%}
        {%- endfor -%}
        {%- if values -%}
            {%- do branches.setdefault(
                _with_properties(values) if column == 'properties' else values[column], []
            ).append(sql_text(ruleset.name)) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- if not branches -%}
        {%- do return(column) -%}
    {%- endif -%}
    {#- A stand-in has no contents to format. -#}
    {%- do return('case when is_stand_in then ' ~ column ~ ' ' ~ ruleset_branches(branches) ~ ' else ' ~ column ~ ' end') -%}
{%- endmacro %}

{% macro format_values(ruleset, step) -%}
    {#-
        The new values of one formatting step of a ruleset: {field: SQL}, without error handling. The step is `set` for set_properties, or
        the index of an operation in `format`. Fields are body, message_type and property names.
    -#}
    {%- set values = {} -%}
    {%- if step == 'set' -%}
        {%- for name in ruleset.set_properties -%}
            {%- do values.update({name: template_expression(ruleset.set_properties[name], '')}) -%}
        {%- endfor -%}
    {%- elif step < ruleset.format | length -%}
        {%- set operation = ruleset.format[step] -%}
        {%- set source = field_expression(operation.field) if operation.template is none
            else template_expression(operation.template, '') -%}
        {%- set value = namespace(sql=source) -%}
        {%- for substitution in operation.substitutions -%}
            {%- set value.sql = substitution_expression(value.sql, substitution, on_exit=true) -%}
        {%- endfor -%}
        {%- set null_checked = 'if((' ~ source ~ ') is null, null, ' ~ value.sql ~ ')' -%}
        {%- do values.update({operation.field: null_checked if operation.substitutions else source}) -%}
    {%- endif -%}
    {%- do return(values) -%}
{%- endmacro %}

{% macro _format_faults(step) -%}
    {#- SQL for the fields that cause a Spark error in one formatting step: an array of {field, detail}. -#}
    {%- set branches = {} -%}
    {%- for ruleset in settings().rulesets -%}
        {%- set faults = [] -%}
        {%- for field, value in format_values(ruleset, step).items() -%}
            {%- set detail = (('set_properties.' ~ field) if step == 'set' else 'format[' ~ step ~ ']')
                ~ ' cannot be computed: Spark raises an error over it' -%}
            {%- do faults.append(
                'case when ' ~ expression_fails(value) ~ " then named_struct('field', " ~ sql_text(field)
                ~ ", 'detail', " ~ sql_text(detail) ~ ') end'
            ) -%}
        {%- endfor -%}
        {%- if faults -%}
            {%- do branches.setdefault('array_compact(array(' ~ faults | join(', ') ~ '))', []).append(sql_text(ruleset.name)) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return('case ' ~ ruleset_branches(branches) ~ " else cast(array() as array<struct<field: string, detail: string>>) end") -%}
{%- endmacro %}

{% macro _with_properties(values) -%}
    {#- SQL for a message's properties with some of them set: {name: expression}. A null value removes the property. -#}
    {%- set names = [] -%}
    {%- set pairs = [] -%}
    {%- for name in values -%}
        {%- do names.append(sql_text(name)) -%}
        {%- do pairs.append(sql_text(name) ~ ', ' ~ values[name]) -%}
    {%- endfor -%}
    {%- do return(
        'map_concat(map_filter(coalesce(properties, cast(map() as map<string, string>)), (name, value) -> name not in ('
        ~ names | join(', ') ~ ')),'
        ~ ' map_filter(map(' ~ pairs | join(', ') ~ '), (name, value) -> value is not null))'
    ) -%}
{%- endmacro %}
