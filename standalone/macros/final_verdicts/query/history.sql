{% macro history_of_open_sequences(rule, plan) -%}
    {#- The steps up to `_history`. -#}
    {%- set names = plan.names -%}
    {%- set valid_number = 'if(fault is null' ~ (' and number >= ' ~ rule.start if rule.start else '') ~ ', number, null)' -%}
    {%- set compares_ids = rule.message_id and rule.unique_ids is not false -%}
    {%- set may_repeat = 'is_first_copy and ' ~ ('(number >= lowest_open_number or open_id is not null)' if compares_ids
        else 'number >= lowest_open_number') -%}
    {%- if plan.cursor.rereads -%}
    _open_numbers as (

        -- A number may be open if it has a row that can change, or if one of its loads has more rows in the input than in the model.
        {%- set sign, values = 'if(stored is null, 1, -1)', resequencer.text_of_columns(rule.columns.all, 'input_row.') %}
        select
            sequence_key, min({{ valid_number }}) as valid_number,
            sum({{ sign }}) > 0 or count(stored.open_key) > 0 and max({{ sign }}) > 0 and sum({{ sign }} * bigint(hash({{ values }}))) <> 0
                as has_changed
        from (select * from _valid_rows distribute by sequence_key)
        group by sequence_key, number, {{ resequencer.same_load(plan.cursor) }}{{ ', message_id' if rule.message_id }}
        having count(stored.open_key) > 0 or sum({{ sign }}) > 0
        {%- if plan.cursor.has_edits %}
            or max({{ sign }}) > 0 and sum({{ sign }} * bigint(hash({{ values }}))) <> 0
        {%- endif %}

    ),

    {% endif -%}
    _open_sequences as (

        -- One row per sequence with new or pending rows.
        {%- set number = 'valid_number' if plan.cursor.rereads else valid_number %}
        select
            {%- if plan.summary and not rule.is_sorted %}
            slice(sort_array(collect_set({{ number }})), 1, 100) as lowest_numbers,
            {%- endif %}
            sequence_key as open_key, min({{ number }}) as lowest_open_number
        from {{ '_open_numbers' if plan.cursor.rereads else resequencer.in_one_task('_valid_rows', plan.is_small) }}
        group by sequence_key

    ),

    _stored_verdicts as (

        -- This step stops the merge if another run has outdated the constants of this query.
        select
            {{ rule.sequence_key }} as sequence_key,
            {{ resequencer.stored_order(rule, names) }} as number,
            {{ names.arrived_us }} as arrived_us,
            {{ names.release_position }} as position,
            if({{ names.release_position }} is null, null, {{ resequencer.stored_order(rule, names) }}) as released_number,
            {%- if rule.message_id %}
            {{ resequencer.message_id_of(rule) }} as message_id,
            {%- endif %}
            {%- if rule.mixes_keys %}
            {{ rule.key_parts[0] }} as first_part,
            {%- endif %}
            {%- if rule.content_id %}
            {{ rule.content }} as content,
            {%- elif rule.content %}
            {{ resequencer.text_with_content(names) }} as row_key,
            {%- endif %}
            {%- if rule.has_last %}
            {#- A pending row may have been corrected. It announces the last number again. #}
            {%- set last_number = 'nvl2(' ~ names.settled_run ~ ', ' ~ names.last_number ~ ', null)' if plan.cursor.has_edits
                else names.last_number %}
            {{ last_number }} as last_number,
            if({{ last_number }} is null, null, {{ names.arrived_us }}) as announced_us,
            {%- endif %}
            {{ resequencer.is_first_stored_copy(names) }} as is_first_copy,
            {{ names.settled_run }} as settled_run
        from {{ this }}
        where if({{ names.run }} > {{ plan.run }}{{ ' or ' ~ names.reason ~ " = 'reopened'" if plan.summary }}, raise_error(
            {{ resequencer.overtaken_error() }}
        ), true)

    ),

    {% if plan.summary -%}
    {{ resequencer.needed_verdicts(rule, plan, compares_ids) }}

    {% endif -%}
    _history as (

        -- One row per settled number that an open row can repeat. All other rows of an open sequence form one row without a number.
        select /*+ broadcast(_open_sequences) */
            open_key as sequence_key,
            if({{ may_repeat }}, number, null) as number,
            {%- if rule.message_id %}
            if({{ may_repeat }}, message_id, null) as message_id,
            {%- endif %}
            {%- if rule.content %}
            max(if({{ may_repeat }},
                {{ 'content' if rule.content_id else resequencer.content_in_key('row_key') }}, null)) as content,
            {%- endif %}
            min(arrived_us) as arrived_us,
            struct(
                {%- if rule.mixes_keys %}
                {{ resequencer.is_time_key('max_by(first_part, position)') }} as has_released_times,
                {%- endif %}
                {%- if rule.has_last %}
                max(last_number) as last_number,
                max(announced_us) as announced_us,
                {%- endif %}
                max(released_number) as highest_released,
                max(position) as released_count
            ) as history
        from {{ '_needed_verdicts' if plan.summary else '_stored_verdicts' }}
        inner join _open_sequences on sequence_key = open_key
        {%- if compares_ids %}
        left join (select distinct sequence_key as id_key, message_id as open_id from _valid_rows)
            on sequence_key = id_key and message_id = open_id
        {%- endif %}
        group by 1, 2{{ ', 3' if rule.message_id }}

    ),
{%- endmacro %}
