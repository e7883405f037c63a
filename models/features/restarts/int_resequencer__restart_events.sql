{{ config(materialized='ephemeral', enabled=feature_enabled('restarts')) }}

{#- Builds the events and the initial state for the fold in restarts_folded. -#}
{%- set total -%}
if(rules.linked_by = 'previous', null, message.sequence_total)
{%- endset %}
{%- set judged_as -%}
case when extras.is_candidate then 'candidate' end
{%- endset %}
{#- A copy of a message that declares a restart has the same number and body. Without a body, it has the same id. -#}
{%- set declaration -%}
{% if has_mode('declared_by') -%}
case when try_cast(try_element_at(message.properties, rules.declared_by) as boolean)
    then hex(xxhash64(position, if(message.body is null, xxhash64(message.message_id), body_hash)))
end
{%- else -%}
null
{%- endif %}
{%- endset %}
{%- set reference -%}
coalesce(stored.state.reference, case when stored.state.arrived_us is null then stored.state.highest_received end)
{%- endset %}
with batch as (

    select {{ moment_after('clock_us') }} as by_the_clock
    from {{ ref('int_resequencer__current_batch') }}

),

entries as (

    -- One row per entry of a sequence that tracks restarts, with the newest epoch of earlier runs. The entries are filtered after the
    -- windows. Before them, Spark would push the filter down to the records and copy all of the decoding into it.
    select
        entries.*,
        struct(order_groups.*) as rules,
        order_groups.step,
        case when entries.kind = 'message' then entries.message.body_hash end as body_hash,
        case
            when entries.kind = 'message' and order_groups.linked_by = 'span_to'
                then {{ last_covered('entries.position', 'entries.message.linked_number') }} - entries.position
            else 0
        end as width,
        case
            when order_groups.linked_by = 'previous' then {{ public_number('entries.message.linked_number', 'order_groups.') }}
        end as previous,
        max(case when entries.is_orderable and entries.rejected_as is null then entries.epoch end)
            over (partition by entries.sequence_hash, entries.sequence_id) as newest_epoch,
        max(
            case
                when entries.is_orderable and entries.rejected_as is null and entries.kind = 'state' and entries.arrival_moment is null
                    then entries.epoch
            end
        ) over (partition by entries.sequence_hash, entries.sequence_id) as newest_state
    from {{ ref('int_resequencer__epochs_cleared') }} as entries
    inner join {{ ref('int_resequencer__order_groups') }} as order_groups
        on entries.order_group = order_groups.order_group and order_groups.follows

),

gathered as (

    select
        sequence_hash,
        sequence_id,
        any_value(rules) as rules,
        coalesce(max(newest_epoch), 1) as newest_epoch,
        -- With `previous` a total is ignored, because it counts messages and the keys are not consecutive.
        collect_list(
            case
                when kind in ('message', 'fill') and epoch is null then {{ restart_event(
                    'arrival_moment', 'kind', 'position', deadline_us='deadline_us', is_last='message.is_last', total=total,
                    body_hash='body_hash', width='width', previous='previous', judged_as=judged_as, of_message=declaration
                ) }}
            end
        ) as events,
        collect_list(
            case when kind in ('message', 'fill') and epoch = newest_epoch then {{ held_entry('', 'position', 'arrival_moment.us') }} end
        ) as held,
        collect_list(case when kind = 'range' and epoch = newest_epoch then struct(skipped.range_start, skipped.range_end) end) as missing,
        max(
            case
                when kind = 'state' and arrival_moment is null and epoch = newest_state
                    then struct(position, extras.state, last.position as last_position)
            end
        ) as stored,
        coalesce(max(epoch is not null), false) as has_begun
    from entries
    where is_orderable and rejected_as is null
    group by sequence_hash, sequence_id

),

numbered as (

    select
        gathered.* except (events),
        concat(
            gathered.events, coalesce(acting.events, array()),
            array({{ restart_event('batch.by_the_clock', "'clock'", 'null') }})
        ) as events,
        coalesce(acting.failing, array()) as failing
    from gathered
    cross join batch
    left join {{ ref('int_resequencer__restart_action_events') }} as acting on gathered.sequence_hash = acting.sequence_hash
    where size(gathered.events) > 0 or size(acting.events) > 0

),

final as (

    -- One row per sequence with new messages, outcomes or actions: its events in order, and the initial state (row comparison).
    select
        sequence_hash,
        sequence_id,
        newest_epoch,
        rules,
        array_sort(events) as events,
        cast(struct(
            stored.position,
            stored.last_position,
            held,
            array(),
            array(),
            coalesce({{ position_of('stored.state.begins_at', 'rules.step') }}, rules.start_position),
            case
                when rules.restarts or rules.max_gap is not null
                    then {{ capped(position_of(reference, 'rules.step'), 'stored.last_position') }}
                else stored.state.newest_number
            end,
            coalesce(stored.state.closed_us, case when stored.position >= stored.last_position then stored.state.threshold_released_us end),
            has_begun,
            coalesce(stored.state.gate.last_activity_us, stored.state.updated_us),
            stored.state.arrived_us,
            case
                when rules.reopen_after_us is null then array()
                else transform(filter(held, waiting -> waiting.body_hash is not null), waiting -> waiting.position)
            end,
            case
                when stored.state.closed_us is null then stored.position
                else {{ position_of('stored.state.highest_received', 'rules.step') }}
            end,
            missing,
            null, null, null,
            failing,
            coalesce(stored.state.declarations, array())
        ) as {{ row_type('comparison') }}) as before
    from numbered

)

select * from final
