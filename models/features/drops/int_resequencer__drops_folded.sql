{{ config(materialized='ephemeral', enabled=feature_enabled('drops')) }}

{#-
    Finds the messages that operators drop, and when a gap larger than max_stand_ins suspends a sequence. Both depend on which messages
    are held at the time, so a fold reads the events in order. The phases:
      bake    find the threshold that passed deadlines reach; an oversized gap stops it and suspends the sequence
      follow  find the threshold that consecutive numbers reach; the suspension ends if they close the gap
      move    apply that threshold, and stop holding the messages up to it
      accept  hold a message; a claim raises the threshold; a drop removes held messages and ends the suspension; a last number ends
              a suspension that a higher message caused
    The result lists dropped messages with their duplicates, messages above the last number, and when suspensions began and ended.
    `state.held` is sorted by position, so an event that arrives in order needs no search.
-#}
{%- set fields = ['threshold', 'last_position', 'suspension', 'since_us', 'held', 'bakes_from_us', 'reached', 'removed', 'resumed'] %}
{%- set next_position %}coalesce(try_add(state.threshold, 1), start_position){% endset %}
{%- set gap_start %}coalesce(try_add(turn.threshold, 1), start_position){% endset %}
{%- set is_dropped %}waiting.position between event.from_position and event.to_position and not waiting.is_fill{% endset %}
{%- set stays_held %}coalesce(waiting.position > state.reached.threshold, true){% endset %}
{%- set resumed_now %}array_append(state.resumed, struct(event.arrival_moment, state.suspension.from_position, state.since_us)){% endset %}
{%- set last_known %}coalesce(state.last_position, event.announced_last){% endset %}
{%- set is_beyond_end %}coalesce(state.suspension.below_position > {{ last_known }}, false){% endset %}
{%- set is_duplicate %}waiting.position = event.position and (is_contiguous or waiting.dedupe_id = event.dedupe_id){% endset %}
{%- set is_replaced %}replaces and not waiting.is_fill{% endset %}
{%- set newly_held %}
    struct(
        event.position, event.arrival_moment, event.deadline_us, event.dedupe_id, event.body_hash, event.action = 'fill' as is_fill,
        cast(array() as array<{{ row_type('removed') }}>) as others
    )
{% endset %}
{#- A held message after its duplicate has arrived. One copy stays held, and the other goes to `others`. -#}
{%- set held_with_duplicate %}
    struct(
        waiting.position,
        case when {{ is_replaced }} then event.arrival_moment else waiting.arrival_moment end as arrival_moment,
        waiting.deadline_us,
        waiting.dedupe_id,
        case when replaces then event.body_hash else waiting.body_hash end as body_hash,
        waiting.is_fill,
        array_append(waiting.others, struct(
            case when {{ is_replaced }} then waiting.arrival_moment else event.arrival_moment end as arrival_moment,
            case
                when {{ is_replaced }} then 'replaced'
                when is_contiguous and waiting.body_hash <> event.body_hash then 'conflicting_duplicate'
                else 'duplicate'
            end as reason,
            case when {{ is_replaced }} then event.arrival_moment end as removed_at
        )) as others
    )
{% endset %}
with dropping as (

    select * from {{ ref('int_resequencer__drop_events') }}

),

final as (

    -- sqlfluff misjudges the indentation around call blocks.
    -- noqa: disable=LT02
    select
        sequence_hash,
        sequence_id,
        epoch,
        aggregate(
            events,
            before,
            (before_event, event) -> aggregate(
                array('bake', 'move', 'follow', 'move', 'accept', 'follow', 'move', 'bake', 'move', 'follow', 'move'),
                before_event,
                (state, phase) -> case
                    when phase = 'bake' and state.suspension is null and state.bakes_from_us <= event.arrival_moment.us
                        then {% call row_with('state', fields) %}
                            transform(
                                array(array_max(transform(
                                    filter(state.held, waiting -> waiting.deadline_us <= event.arrival_moment.us),
                                    waiting -> waiting.position
                                ))),
                                up_to -> aggregate(
                                    state.held,
                                    struct(state.threshold as threshold, state.suspension as suspension),
                                    (turn, waiting) -> case
                                        when turn.suspension is not null or coalesce(waiting.position > up_to, true) then turn
                                        when cast(waiting.position as decimal(20, 0)) - {{ gap_start }} > max_stand_ins then struct(
                                            turn.threshold as threshold,
                                            struct({{ gap_start }} as from_position, waiting.position as below_position) as suspension
                                        )
                                        else struct(waiting.position as threshold, turn.suspension as suspension)
                                    end
                                )
                            )[0] as reached
                        {% endcall %}
                    when phase = 'follow' and is_contiguous and get(state.held, 0).position = {{ next_position }}
                        then {% call row_with('state', fields) %}
                            transform(
                                array(aggregate(state.held, state.threshold, (turn, waiting) -> case
                                    when waiting.position = coalesce(try_add(turn, 1), start_position) then waiting.position
                                    else turn
                                end)),
                                followed -> struct(
                                    followed as threshold,
                                    case when state.suspension.below_position > followed then state.suspension end as suspension
                                )
                            )[0] as reached
                        {% endcall %}
                    when phase = 'move' and state.reached is not null then {% call row_with('state', fields) %}
                        state.reached.threshold as threshold,
                        state.reached.suspension as suspension,
                        cast(null as {{ row_type('reached') }}) as reached,
                        filter(state.held, waiting -> {{ stays_held }}) as held,
                        array_min(
                            transform(state.held, waiting -> case when {{ stays_held }} then waiting.deadline_us end)
                        ) as bakes_from_us,
                        case
                            when state.suspension is not null then state.since_us
                            when state.reached.suspension is not null then array_min(transform(
                                filter(state.held, waiting -> waiting.position >= state.reached.suspension.below_position),
                                waiting -> waiting.deadline_us
                            ))
                        end as since_us,
                        case
                            when state.suspension is not null and state.reached.suspension is null then {{ resumed_now }}
                            else state.resumed
                        end as resumed
                    {% endcall %}
                    when phase <> 'accept' then state
                    when event.action = 'drop' then case
                        when
                            coalesce(event.arrival_moment.us >= ends_us or event.arrival_moment > restarted_at, false)
                            or not exists(state.held, waiting -> {{ is_dropped }})
                            then state
                        else {% call row_with('state', fields) %}
                            filter(state.held, waiting -> not ({{ is_dropped }})) as held,
                            concat(state.removed, flatten(transform(
                                filter(state.held, waiting -> {{ is_dropped }}),
                                waiting -> array_append(
                                    waiting.others, struct(waiting.arrival_moment, 'dropped' as reason, event.arrival_moment as removed_at)
                                )
                            ))) as removed,
                            cast(null as {{ row_type('suspension') }}) as suspension,
                            case when state.suspension is not null then {{ resumed_now }} else state.resumed end as resumed
                        {% endcall %}
                    end
                    when event.action = 'claim' then {% call row_with('state', fields) %}
                        greatest(state.threshold, event.position) as threshold,
                        filter(state.held, waiting -> coalesce(waiting.position > greatest(state.threshold, event.position), true)) as held
                    {% endcall %}
                    when coalesce(event.announced_last <> state.last_position, false) then state
                    when
                        is_contiguous and event.announced_last is null and event.position = {{ next_position }}
                        and coalesce(event.position <= state.last_position, true) and coalesce(event.arrival_moment.us < ends_us, true)
                        and coalesce(get(state.held, 0).position > try_add(event.position, 1), true)
                        then {% call row_with('state', fields) %} event.position as threshold {% endcall %}
                    else {% call row_with('state', fields) %}
                        {{ last_known }} as last_position,
                        least(state.bakes_from_us, event.deadline_us) as bakes_from_us,
                        case when not {{ is_beyond_end }} then state.suspension end as suspension,
                        case when {{ is_beyond_end }} then {{ resumed_now }} else state.resumed end as resumed,
                        concat(state.removed, transform(
                            -- A replaced copy must lose its deadline, too.
                            flatten(transform(
                                filter(state.held, waiting -> coalesce(waiting.position > event.announced_last, false)),
                                waiting -> array_append(waiting.others.arrival_moment, waiting.arrival_moment)
                            )),
                            one -> struct(
                                one as arrival_moment, 'after_last' as reason, cast(null as {{ row_type('moment') }}) as removed_at
                            )
                        )) as removed,
                        filter(
                            case
                                -- A message is not held if the threshold has passed it, or if the sequence has ended.
                                when
                                    coalesce(event.position <= state.threshold, false)
                                    or coalesce(event.arrival_moment.us >= ends_us, false)
                                    then state.held
                                when coalesce(event.position > try_element_at(state.held, -1).position, true)
                                    then array_append(state.held, {{ newly_held }})
                                when exists(state.held, waiting -> {{ is_duplicate }}) then transform(state.held, waiting -> case
                                    when not ({{ is_duplicate }}) or event.action = 'fill' then waiting
                                    else {{ held_with_duplicate }}
                                end)
                                else concat(
                                    filter(state.held, waiting -> waiting.position <= event.position),
                                    array({{ newly_held }}),
                                    filter(state.held, waiting -> waiting.position > event.position)
                                )
                            end,
                            waiting -> coalesce(waiting.position <= {{ last_known }}, true)
                        ) as held
                    {% endcall %}
                end
            ),
            after -> struct(after.removed, after.resumed, before.suspension is not null and size(after.resumed) = 0 as stays_suspended)
        ) as thrown
    from dropping
    -- noqa: enable=LT02

)

select * from final
