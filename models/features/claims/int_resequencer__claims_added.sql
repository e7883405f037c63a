{{ config(materialized='ephemeral') }}

-- depends_on: {{ ref('int_resequencer__current_batch') }}
with entries as (

    select * from {{ ref('int_resequencer__message_ids_deduplicated') }}

),

{% if has_mode('claims') %}
batch as (

    select * from {{ ref('int_resequencer__current_batch') }}

),

final as (

    -- A claim is a message that goes its way at once, and, where it has a group, a mark in the sequence.
    select
        entries.* except (kind),
        kinds.kind
    from entries
    lateral view explode(
        case
            when
                entries.kind = 'message' and entries.extras.claim.is_claim and entries.arrival_moment.us <= (select batch.clock_us from batch)
                and (entries.rejection_outlet = 'nohit' or entries.message.rejection_reason = 'missing_key')
                then array('message', 'claim')
            else array(entries.kind)
        end
    ) kinds as kind

)
{% else %}
final as (

    select
        entries.* except (kind),
        entries.kind
    from entries

)
{% endif %}

select * from final
