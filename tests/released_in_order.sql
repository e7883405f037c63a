{{ config(tags=['resequencer_guarantee']) }}

-- Each sequence is released in order. Numbers and other keys (double, decimal, string) never decrease in the order of release, or never
-- increase if the sequence counts down. With span_to, the ends of the spans are compared.
-- Session windows are excluded, because the order restarts in each window.
{%- set span_end = last_covered('ledger.sequence_number', 'ledger.linked_number') %}

with order_groups as (

    {{ order_groups_relation() }}

),

released as (

    -- A sequence that counts down is read backwards, so that it counts up.
    select
        ledger.order_group,
        ledger.sequence_id,
        ledger.epoch,
        case
            when order_groups.linked_by = 'span_to' then {{ span_end }}
            else ledger.sequence_number
        end as sequence_number,
        ledger.key_value.first as first_part,
        ledger.key_value.second as second_part,
        if(order_groups.is_descending <> order_groups.differs_in_order, -1, 1) * ledger.release_position as second_position,
        case when order_groups.is_descending then -ledger.release_position else ledger.release_position end as position_
    from {{ ref('resequencer__ledger') }} as ledger
    inner join order_groups on ledger.order_group = order_groups.order_group and not order_groups.is_session
    where ledger.disposition = 'released'

),

validation_errors as (

    select sequence_id from (
        {{ test_in_sequence_order(
            '(select * from released where sequence_number is not null) as numbered', ['order_group', 'sequence_id', 'epoch'], 'position_', 'sequence_number'
        ) }}
    ) as errors
    {% if has_mode('is_ranked') %}
    union all
    select sequence_id from (
        {{ test_in_sequence_order(
            '(select * from released where first_part is not null) as valued',
            ['order_group', 'sequence_id', 'epoch'], 'position_', 'first_part'
        ) }}
    ) as errors
    union all
    -- The second part of a key has a direction of its own.
    select sequence_id from (
        {{ test_in_sequence_order(
            '(select * from released where second_part is not null) as paired',
            ['order_group', 'sequence_id', 'epoch', 'first_part'], 'second_position', 'second_part'
        ) }}
    ) as errors
    {% endif %}

)

select * from validation_errors
