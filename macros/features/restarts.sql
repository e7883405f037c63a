{% macro restart_event(arrival_moment, action, position) -%}
    {#- An input of the fold in int_resequencer__restarts_folded (row event). Other fields are given by name, and the fold sets the rest. -#}
    {{- row_of('event', {
        'arrival_moment': arrival_moment, 'stands_at': arrival_moment, 'action': action, 'position': position, 'width': '0',
    }, **kwargs) -}}
{%- endmacro %}

{% macro held_entry(of, number, came_us) -%}
    {#-
        A held message or filled number as a row `held`, for the fold of int_resequencer__restarts_folded. `of` is the prefix of its
        columns, with the dot, or empty. `number` is its unwrapped position. `came_us` is its effective arrival.
    -#}
    struct(
        {{ number }} + {{ of }}width as position, {{ number }} as first,
        if(rules.linked_by = 'previous', {{ of }}previous + 1, {{ number }}) as follows_from,
        {{ of }}deadline_us as deadline_us, {{ of }}body_hash as body_hash,
        case when {{ of }}body_hash is not null then {{ came_us }} end as came_us
    )
{%- endmacro %}

{% macro epoch_expiry_us(since_us) -%}
    {#-
        In the folds that find epochs: when inactivity ends the epoch (expire_after). Null while a failure is unsettled, or if a gap
        suspends the sequence by then. int_resequencer__idle_periods applies the same rule, but it runs after epochs are assigned.
    -#}
    case
        when size(state.failing) = 0 and not exists(state.held, waiting -> coalesce(
            coalesce(waiting.position > state.threshold, true) and waiting.came_us + rules.alarm_us <= {{ since_us }} + rules.expire_us,
            false
        )) then {{ since_us }} + rules.expire_us
    end
{%- endmacro %}

{% macro unwrapped_number(counter, reference) -%}
    {#-
        Unwraps a counter, relative to `reference`: up to `backward` behind it, up to `forward` ahead of it, or else on the nearer side.
        Without these limits the nearer side wins, and exactly half the range counts as behind (RFC 1982). A null reference leaves the
        counter unchanged.
    -#}
    {%- set size %}(rules.wrap_at - rules.wrap_to){% endset -%}
    {%- set ahead %}pmod({{ counter }} - {{ reference }}, {{ size }}){% endset -%}
    case
        when rules.wrap_at is null or {{ reference }} is null then {{ counter }}
        when rules.backward is null
            then {{ reference }} + pmod({{ counter }} - {{ reference }} + {{ size }} div 2, {{ size }}) - {{ size }} div 2
        when {{ size }} - {{ ahead }} <= rules.backward
            then {{ reference }} + {{ ahead }} - {{ size }}
        when
            {{ ahead }} <= rules.forward
            or 2 * {{ ahead }} < {{ size }}
            then {{ reference }} + {{ ahead }}
        else {{ reference }} + {{ ahead }} - {{ size }}
    end
{%- endmacro %}

{% macro is_too_far_ahead(number, reference, distance) -%}
    {#-
        Whether a position is more than a distance (in numbers) ahead of another. It is false if an argument is null, or if the limit
        overflows 64 bits.
    -#}
    coalesce({{ number }} > try_add({{ reference }}, {{ distance }} div rules.step), false)
{%- endmacro %}

{% macro restart_reference() -%}
    {#- SQL over a sequence's aggregates for the number that later arrivals are compared with. -#}
    {%- set reference -%}
        if(compared_with is null, greatest(before.reference, {{ number_at('highest_counted') }}), {{ number_at('compared_with.position') }})
    {%- endset -%}
    {{ capped(reference, 'last_number') }}
{%- endmacro %}
