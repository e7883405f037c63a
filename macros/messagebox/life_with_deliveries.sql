{% macro life_with_deliveries(state, deliveries) -%}
    {#-
        SQL for the state of a convoy (row `life`) after `delivered` outcomes, at most one for each message. One sort puts each
        outcome directly after its reference.
    -#}
    {%- set types = box_types() -%}
    {%- set sorted -%}
        sort_array(concat(
            transform({{ state }}.refs, (r, nth) -> struct(
                struct(r.intake, r.place, r.subscription) as key, int(r.queue = 'Q') as side, r.instance as instance, nth as nth
            )),
            transform({{ deliveries }}, (d, nth) -> struct(
                struct(d.intake, d.place, d.subscription) as key, 2 as side, d.instance as instance, nth as nth
            ))
        ))
    {%- endset -%}
    {%- set settles = '{0}.side = 1 and {1}.side = 2 and {0}.key = {1}.key and coalesce({0}.instance = {1}.instance, true)' -%}
    {%- set reference, delivery = state ~ '.refs[one.nth]', deliveries ~ '[one.nth]' -%}
    if(size({{ deliveries }}) = 0, {{ state }}, transform(array({{ sorted }}), sorted -> {% call updated(state, types.life) %}
        array_compact(transform(sorted, (one, n) -> case
            when {{ settles.format('one', 'get(sorted, n + 1)') }} then {% call updated(reference, types.reference) %}
                'done' as queue, {{ deliveries }}[sorted[n + 1].nth].us as settled_us
            {% endcall %}
            when one.side < 2 then {{ reference }}
        end)) as refs,
        concat({{ state }}.answers, array_compact(transform(sorted, (one, n) -> case when one.side = 2 then struct(
            {{ delivery }}.input_intake as intake,
            {{ delivery }}.input_place as place,
            if({{ settles.format('get(sorted, n - 1)', 'one') }}, null, 'no_attempt') as problem
        ) end))) as answers
    {% endcall %})[0])
{%- endmacro %}
