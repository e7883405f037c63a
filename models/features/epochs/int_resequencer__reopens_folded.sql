{{ config(materialized='ephemeral', enabled=feature_enabled('reopens')) }}

{#-
    Finds when each new epoch opens. An opening depends on the epoch before it, so a fold reads the sequence's events in order.
    Later steps order each epoch like a sequence of its own. The phases for each event:
      silence  end the epoch after expire_after of inactivity unless it is suspended, or partial_after after its first message
      bake     move the threshold past the messages whose deadline has passed
      follow   move it on over consecutive numbers
      open     open the next epoch if the last number is ready, or if the epoch has ended
      accept   hold the message; record the last number that it announces, and stop holding messages above that
      follow   as above
    A message opens no epoch if it is below the start, is above the last number that it announces, or announces two.
    `state.held` lists the messages that are not ready. It starts with those that the newest epoch carried forward. A duplicate in it
    is harmless: only positions and times are read, and the first copy has the earlier deadline.
-#}
{%- set fields = [
    'threshold', 'last_position', 'held', 'openings', 'begins_at', 'has_ended', 'has_begun', 'last_us', 'first_us', 'failing',
] %}
{%- set message_us %}case when event.action = 'message' then event.arrival_moment.us end{% endset %}
{%- set new_epoch %}
    array_append(state.openings, event.arrival_moment) as openings,
    cast(null as bigint) as threshold,
    cast(null as bigint) as last_position,
    slice(state.held, 1, 0) as held,
    false as has_ended,
    cast(null as bigint) as first_us
{% endset %}
with reopening as (

    select * from {{ ref('int_resequencer__reopen_events') }}

),

final as (

    -- One row per such sequence: its newest epoch, and the moments at which others open.
    -- sqlfluff misjudges the indentation around call blocks.
    -- noqa: disable=LT02
    select
        sequence_hash,
        sequence_id,
        newest_epoch,
        aggregate(
            events,
            before,
            (before_event, event) -> aggregate(
                array('silence', 'bake', 'follow', 'open', 'accept', 'follow'),
                before_event,
                (state, phase) -> case
                    when phase = 'silence' then {% call row_with('state', fields) %}
                        state.has_ended or coalesce(
                            event.arrival_moment.us >= least({{ epoch_expiry_us('state.last_us') }}, state.first_us + rules.partial_us), false
                        ) as has_ended,
                        case
                            when event.action <> 'fill' then greatest(state.last_us, event.arrival_moment.us)
                            else state.last_us
                        end as last_us
                    {% endcall %}
                    when phase = 'accept' and event.action in ('failing', 'settled') then {% call row_with('state', fields) %}
                        case
                            when event.action = 'failing' and not state.has_ended then array_union(state.failing, array(event.subject))
                            else array_remove(state.failing, event.subject)
                        end as failing
                    {% endcall %}
                    when phase in ('open', 'accept') and event.action in ('failing', 'settled', 'asked') then state
                    when phase = 'accept' and event.action = 'drop' then {% call row_with('state', fields) %}
                        filter(state.held, waiting -> not waiting.position between event.position and event.to_position) as held
                    {% endcall %}
                    when phase in ('open', 'accept') and event.action in ('terminate', 'close') then {% call row_with('state', fields) %}
                        state.has_begun as has_ended,
                        case when state.has_begun then slice(state.failing, 1, 0) else state.failing end as failing
                    {% endcall %}
                    when phase = 'open' and event.action = 'reset' and state.has_begun then {% call row_with('state', fields) %}
                        {{ new_epoch }},
                        event.position as begins_at,
                        slice(state.failing, 1, 0) as failing
                    {% endcall %}
                    when phase in ('open', 'accept') and event.action = 'reset' then state
                    when phase = 'bake' then {% call row_with('state', fields) %}
                        greatest(state.threshold, array_max(transform(
                            filter(state.held, waiting -> waiting.deadline_us <= event.arrival_moment.us), waiting -> waiting.position
                        ))) as threshold
                    {% endcall %}
                    when phase = 'follow' and is_contiguous then {% call row_with('state', fields) %}
                        aggregate(
                            array_sort(transform(state.held, waiting -> waiting.position)),
                            state.threshold,
                            (threshold, position) -> case
                                when position = coalesce(try_add(threshold, 1), case when threshold is null then state.begins_at end)
                                    then position
                                else threshold
                            end
                        ) as threshold
                    {% endcall %}
                    when
                        phase = 'open' and reopens and (state.threshold >= state.last_position or state.has_ended)
                        and not (event.is_refused or event.is_beyond or coalesce(event.position < start_position, false))
                        then {% call row_with('state', fields) %}
                            {{ new_epoch }},
                            start_position as begins_at
                        {% endcall %}
                    when phase = 'accept' and not (event.is_refused or coalesce(event.position < state.begins_at, false))
                        then {% call row_with('state', fields) %}
                            state.has_begun or event.action = 'message' as has_begun,
                            coalesce(state.first_us, {{ message_us }}) as first_us,
                            coalesce(state.last_position, event.announced_last) as last_position,
                            filter(
                                case
                                    when coalesce(event.announced_last <> state.last_position, false) then state.held
                                    else array_append(state.held, struct(event.position, event.deadline_us, {{ message_us }} as came_us))
                                end,
                                waiting -> coalesce(waiting.position > state.threshold, true)
                                and coalesce(waiting.position <= coalesce(state.last_position, event.announced_last), true)
                            ) as held
                        {% endcall %}
                    when phase = 'accept' then {% call row_with('state', fields) %}
                        true as has_begun,
                        coalesce(state.first_us, {{ message_us }}) as first_us
                    {% endcall %}
                    else state
                end
            ),
            after -> after.openings
        ) as openings
    from reopening
    -- noqa: enable=LT02

)

select * from final
