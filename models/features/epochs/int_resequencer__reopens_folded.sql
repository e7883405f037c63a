{{ config(materialized='ephemeral', enabled=feature_enabled('reopens')) }}

{#-
    When sequences start again: each opening depends on the epoch before it, so the new messages of such a sequence are read one after
    the other, by a fold. It gives the openings only; after it each epoch is ordered like a sequence of its own. For each message:
      silence  the epoch has ended if for expire_after nothing arrived or was reported, and nothing suspended it; or partial_after its first
               message
      bake     what had baked when the message arrived is ready
      follow   and so is what follows that without a gap
      open     if the last number is ready by then, or the epoch has ended, the message opens the next epoch
      accept   it is held in the epoch it belongs to; a last number it announces counts, and what is above that is no longer held
      follow   as above
    A message that no epoch would take (below the start, above the last number it announces, or announcing two) opens none. held: the
    messages that are not ready, at first those that the newest epoch carried over. A number may be in it twice: only its position
    and its times are read, and the message that arrived first bakes first, so the second changes nothing.
-#}
{%- set fields = [
    'threshold', 'last_position', 'held', 'openings', 'begins_at', 'has_ended', 'has_begun', 'last_us', 'first_us', 'failing',
] %}
with reopening as (

    select * from {{ ref('int_resequencer__reopen_events') }}

),

final as (

    -- One row per such sequence: its newest epoch, and the moments at which others open.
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
                    when phase = 'silence' then {{ row_with('state', fields,
                        has_ended='state.has_ended or coalesce(event.arrival_moment.us >= least(' ~ expires_us('state.last_us') ~ ', state.first_us + rules.partial_us), false)',
                        last_us="case when event.action <> 'fill' then greatest(state.last_us, event.arrival_moment.us) else state.last_us end"
                    ) }}
                    when phase = 'accept' and event.action in ('failing', 'settled') then {{ row_with('state', fields,
                        failing="case when event.action = 'failing' and not state.has_ended then array_union(state.failing, array(event.subject)) else array_remove(state.failing, event.subject) end"
                    ) }}
                    when phase in ('open', 'accept') and event.action in ('failing', 'settled', 'asked') then state
                    when phase = 'accept' and event.action = 'drop' then {{ row_with('state', fields,
                        held='filter(state.held, waiting -> not waiting.position between event.position and event.to_position)'
                    ) }}
                    when phase in ('open', 'accept') and event.action in ('terminate', 'close') then {{ row_with('state', fields, has_ended='state.has_begun', failing='case when state.has_begun then slice(state.failing, 1, 0) else state.failing end') }}
                    when phase = 'open' and event.action = 'reset' and state.has_begun then {{ row_with('state', fields,
                        threshold='cast(null as bigint)', last_position='cast(null as bigint)', held='slice(state.held, 1, 0)', begins_at='event.position', has_ended='false', failing='slice(state.failing, 1, 0)', first_us='cast(null as bigint)',
                        openings='array_append(state.openings, event.arrival_moment)'
                    ) }}
                    when phase in ('open', 'accept') and event.action = 'reset' then state
                    when phase = 'bake' then {{ row_with('state', fields, threshold="greatest(state.threshold, array_max(transform(filter(state.held, waiting -> waiting.deadline_us <= event.arrival_moment.us), waiting -> waiting.position)))") }}
                    when phase = 'follow' and is_contiguous then {{ row_with('state', fields, threshold="aggregate(
                        array_sort(transform(state.held, waiting -> waiting.position)), state.threshold,
                        (threshold, position) -> case when position = coalesce(try_add(threshold, 1), case when threshold is null then state.begins_at end) then position else threshold end
                    )") }}
                    when phase = 'open' and reopens and (state.threshold >= state.last_position or state.has_ended) and not (event.is_refused or event.is_beyond or coalesce(event.position < start_position, false))
                        then {{ row_with('state', fields,
                            threshold='cast(null as bigint)', last_position='cast(null as bigint)', held='slice(state.held, 1, 0)', begins_at='start_position', has_ended='false', first_us='cast(null as bigint)',
                            openings='array_append(state.openings, event.arrival_moment)'
                        ) }}
                    when phase = 'accept' and not (event.is_refused or coalesce(event.position < state.begins_at, false)) then {{ row_with('state', fields,
                        has_begun="state.has_begun or event.action = 'message'",
                        first_us="coalesce(state.first_us, case when event.action = 'message' then event.arrival_moment.us end)",
                        last_position='coalesce(state.last_position, event.announced_last)',
                        held="filter(
                            case
                                when coalesce(event.announced_last <> state.last_position, false) then state.held
                                else array_append(state.held, struct(event.position, event.deadline_us, case when event.action = 'message' then event.arrival_moment.us end as came_us))
                            end,
                            waiting -> coalesce(waiting.position > state.threshold, true)
                                and coalesce(waiting.position <= coalesce(state.last_position, event.announced_last), true)
                        )"
                    ) }}
                    when phase = 'accept' then {{ row_with('state', fields, has_begun='true', first_us="coalesce(state.first_us, case when event.action = 'message' then event.arrival_moment.us end)") }}
                    else state
                end
            ),
            after -> after.openings
        ) as openings
    from reopening

)

select * from final
