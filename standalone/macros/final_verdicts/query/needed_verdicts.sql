{% macro needed_verdicts(rule, plan, compares_ids) -%}
    {#-
        The steps up to `_needed_verdicts`, which stands in for `_stored_verdicts` and gives the same history.
        Spark skips the scan of the old rows if `_unanswered` is empty, unless its adaptive execution is turned off.
    -#}
    {%- set run = plan.summary.run -%}
    {%- set of_summary = {
        'sequence_key': 'sequence_key', 'number': 'number', 'arrived_us': 'arrived_us', 'position': 'release_position',
        'released_number': 'highest_released', 'is_first_copy': 'one_row is not null' if rule.is_sorted else 'number is not null',
    } -%}
    {%- do of_summary.update({'message_id': 'one_row.message_id'}) if rule.message_id -%}
    {%- do of_summary.update({'first_part': resequencer.parts_of_key(rule, 'sort_key')[0].sql}) if rule.mixes_keys -%}
    {%- do of_summary.update({'content': 'one_row.content'} if rule.content_id else {'row_key': 'one_row.row_key'}) if rule.content -%}
    {%- do of_summary.update({'last_number': 'last_announced', 'announced_us': 'announced_us'}) if rule.has_last -%}
    {%- set columns = of_summary | join(', ') -%}
    {#- Spark 3.5 compares two structs only if their fields have the same names. -#}
    {%- set parts = 'part_' ~ range(1, (rule.sequence | length or 1) + 1) | join(', part_') -%}
    _summary as (

        -- The rows that were settled up to run {{ run }}. A range of old rows counts as its lowest number, with its oldest arrival.
        select * from {{ plan.summary.rows }}

    ),

    _unanswered as (

        {%- if rule.is_sorted %}

        -- The sequences in which an open row is not above all old rows. Only those know when it was overtaken.
        {%- else %}

        -- The sequences in which an open row may repeat an old row. Only that row has the contents to compare.
        {%- endif %}
        select /*+ broadcast(open_parts) */ open_key as unanswered_key, lowest_open_number as unanswered_from
        from _summary
        inner join (select *, inline(array(open_key)) as ({{ parts }}) from _open_sequences) as open_parts
            on sequence_key = struct({{ parts }})
        where one_row is null and reaches >= lowest_open_number
        {%- if not rule.is_sorted %}
            and (exists(lowest_numbers, one -> one between number and reaches) or reaches >= get(lowest_numbers, 99))
        {%- endif %}

    ),

    _needed_verdicts as (

        select {{ columns }} from _stored_verdicts where settled_run > {{ run }} or settled_run is null
        union all
        select {{ of_summary.values() | join(', ') }} from _summary
        union all
        select /*+ broadcast(_unanswered) */ {{ columns }}
        from _stored_verdicts
        left semi join _unanswered on sequence_key = unanswered_key and number >= unanswered_from
        where settled_run <= {{ run }}
        {%- if compares_ids %}
        union all
        -- An id may have had any key, so all old rows are searched for it.
        select /*+ broadcast(open_ids) */ {{ columns }}
        from _stored_verdicts
        left semi join (select xxhash64(string(message_id)) as id_hash from _valid_rows where message_id is not null) as open_ids
            on xxhash64(string(message_id)) = id_hash
        where settled_run <= {{ run }}
        {%- endif %}

    ),
{%- endmacro %}
