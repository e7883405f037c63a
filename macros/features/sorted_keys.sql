{% macro sorted_keys_in_ledger(step) -%}
    {#- The state keeps the ids at the threshold, because equal keys need not be duplicates. -#}
    {%- if step == 'settings' %}
        threshold_ids.message_ids
    {%- elif step == 'settings joins' %}
        left join (select * from {{ ref_or_empty('int_resequencer__ids_at_threshold') }}) as threshold_ids
            on
                counted.sequence_hash = threshold_ids.sequence_hash
                and counted.sequence_id = threshold_ids.sequence_id
                and counted.epoch = threshold_ids.epoch
                and counted.threshold = threshold_ids.position
    {%- elif step == 'state' %}
        array_sort(array_distinct(concat(
            case when threshold_before = threshold then coalesce(before.threshold_ids, array()) else array() end,
            coalesce(message_ids, array())
        ))) as threshold_ids
    {%- endif %}
{%- endmacro %}

{% macro ranked_keys_in_ledger(step) -%}
    {#- Ranks are valid in one run only, so the ledger stores the keys of a ranked sequence instead. -#}
    {%- if step == 'state' %}
        if(is_ranked, null, so_far) as threshold,
        if(is_ranked, null, so_far) as left_threshold,
        if(is_ranked, null, so_far) as first_number,
        if(is_ranked, null, so_far) as lowest_held,
        if(is_ranked, null, so_far) as highest_received,
        if(is_ranked, null, so_far) as last_number
    {%- elif step == 'verdicts with state' %}
        case when sequences.is_ranked then sequences.top.key_value end as threshold_value,
        case when sequences.is_ranked then coalesce(sequences.last_key_value, sequences.before_last_key_value) end as last_value
    {%- elif step == 'rows' %}
        if(is_state, threshold_value, so_far) as key_value,
        case when is_state then last_value end as last_key_value
    {%- endif %}
{%- endmacro %}
