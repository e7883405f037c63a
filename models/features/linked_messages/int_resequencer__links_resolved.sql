{{ config(materialized='ephemeral', enabled=feature_enabled('linked_messages')) }}

{#-
    Finds the numbers that a linked message covers (span_to, previous), and the number it must follow (extras.link.needs). Its
    position is the last number it covers. That decides whether it is before the start, above the last number, or the last.
-#}
{%- set link_changes %}
    linked_by as linked_by,
    first_covered as first,
    case
        when first_covered = start_position then null
        when linked_by = 'span_to' then coalesce(try_subtract(first_covered, 1), first_covered)
        else linked_number
    end as needs
{% endset %}
with entries as (

    select * from {{ previous_step() }}

),

order_groups as (

    select * from {{ ref('int_resequencer__order_groups') }}

),

linking as (

    -- One row per entry, with the number that a linked message names. For a wrapping counter it is the next such value from the key on.
    select
        entries.*,
        entries.position as first_covered,
        case when entries.kind = 'message' then order_groups.linked_by end as linked_by,
        case
            when order_groups.linked_by = 'span_to' then {{ last_covered('entries.position', 'entries.message.linked_number') }}
            when order_groups.is_descending then ~entries.message.linked_number
            else entries.message.linked_number
        end as linked_number
    from entries
    left join order_groups on entries.order_group = order_groups.order_group

),

final as (

    -- needs: the number that must be released or skipped before this message. Null if there is none.
    select
        * except (first_covered, linked_by, linked_number, position, extras),
        case when linked_by = 'span_to' then coalesce(linked_number, position) else position end as position,
        case
            when linked_by is null then extras
            else {{ extras_with(link=row_with('extras.link', 'link', link_changes)) }}
        end as extras
    from linking

)

select * from final
