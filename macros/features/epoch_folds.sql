{% macro restart_event(
    arrival_moment, action, position, deadline_us='null', is_last='null', total='null', body_hash='null',
    to_position='null', width='0', previous='null', of_message='null',
    judged_as='null'
) -%}
    {#-
        An input of the fold in int_resequencer__restarts_folded (row event). The fields that the fold sets start as null.
          action      message, fill, drop, terminate, close, reset, clock; or asked, failing, settled (int_resequencer__activity_events)
          position    the counter value instead, if the counter wraps; a drop reaches up to to_position
          width       how many numbers the message covers after its own (span_to)
          previous    the position that the message names as its predecessor
          of_message  the message that is failing or settled
          judged_as   an earlier run's finding about the message
    -#}
    cast(named_struct(
        'arrival_moment', {{ arrival_moment }}, 'action', {{ action }}, 'position', {{ position }},
        'deadline_us', {{ deadline_us }}, 'is_last', {{ is_last }},
        'total', {{ total }}, 'body_hash', {{ body_hash }}, 'to_position', {{ to_position }}, 'width', {{ width }},
        'previous', {{ previous }}, 'of_message', {{ of_message }},
        'stands_at', {{ arrival_moment }}, 'judged_as', {{ judged_as }}, 'number', null, 'announced', null,
        'is_refused', null, 'is_too_far', null, 'opens', null
    ) as {{ row_type('event') }})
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
