{% macro pairs_of_preview(table, given) -%}
    {#-
        Judges the stored rows again with the `given` arguments. Each row keeps its effective arrival, and the clock stays.
        Returns the `pairs`, whether their old side `is_replayed`, too, and whether the stored model `has_overrides`.
    -#}
    {%- set names = resequencer.verdict_names(given.prefix) -%}
    {%- set types = resequencer.types_of_columns(table) -%}
    {%- do resequencer.check_argument(
        names.last_run in types, 'old', table | string, 'a model of final verdicts with the same prefix'
    ) -%}
    {%- set row_key = resequencer.stored_row_key(table, names) -%}
    {%- set stored = resequencer.newest_verdict_run(table, names) -%}
    {%- set rule = dict(resequencer.ordering_rule(table, **given), text_parts=stored.text_parts) -%}
    {%- set rule = resequencer.with_input_types(rule, table, types) -%}
    {#- A deleted row would look like a gap. -#}
    {%- if resequencer.lacks_released_rows(table, rule.sequence, names) -%}
        {%- do exceptions.raise_compiler_error(
            'The table ' ~ table ~ ' lacks released rows of a sequence, so the others cannot be judged again.'
            ~ ' Fix: give as `old` a view that has only whole sequences.'
        ) -%}
    {%- endif -%}

    {#-
        The key has the run in which a row landed, and the row's place among the copies of its number.
        Equal copies have no order, so the stored duplicate comes last. Otherwise they could swap their verdicts.
    -#}
    {%- set arrival_order = [
        resequencer.order_within_arrival(row_key, given, types),
        resequencer.number_of(rule, rule.number),
        resequencer.is_copy(names.reason),
        "bigint(substring_index(" ~ row_key ~ ", '-', -1))",
    ] -%}
    {%- set arrived_at = 'timestamp_micros(' ~ names.arrived_us ~ ')' -%}
    {%- set replayed = dict(
        resequencer.with_stored_content(rule, dict(names, row_key=row_key)),
        is_first_build=false,
        arrived_at=arrived_at,
        types=dict(rule.types, **{arrived_at: 'timestamp'}),
        tie='input_row.row_key',
        tiebreak=arrival_order,
        clock={'constant': 'timestamp_micros(' ~ (stored.clock_us or 0) ~ ')'}
    ) -%}

    {#-
        Stored verdicts depend on when runs happened, and on earlier bake times. So for a new bake time, both sides replay strict timers.
        Any other edit is judged as a full refresh would judge it.
    -#}
    {%- set hashes = resequencer.hashes_of_rule(table, rule) -%}
    {%- set is_replayed = (stored.timers_from_us is not none or not rule.is_strict) and stored.definition == hashes.definition
        and stored.tiebreak_hash in [none, hashes.tiebreak_hash] -%}
    {%- set new = resequencer._replay(table, dict(replayed, is_strict=rule.is_strict or is_replayed), names, row_key) -%}
    {%- set old = resequencer._replay(table, dict(replayed, is_strict=true, bake_us=stored.bake_us), names, row_key) if is_replayed -%}
    {%- set pairs -%}
        {%- if is_replayed %}
        select message, earlier.outcome as old, edited.outcome as new
        from ({{ old }}) as earlier
        inner join ({{ new }}) as edited using (row_key, message)
        {%- else %}
        select message, stored_outcome as old, outcome as new from ({{ new }})
        {%- endif %}
    {%- endset -%}
    {%- do return({'pairs': pairs, 'is_replayed': is_replayed, 'has_overrides': stored.has_overrides}) -%}
{%- endmacro %}

{% macro _replay(table, rule, names, row_key) -%}
    {%- set label = {} -%}
    {%- for sql in rule.sequence + rule.key_parts -%}{%- do label.update({sql | replace('`', ''): sql}) -%}{%- endfor -%}
    {%- set stored_row -%}
        struct(
            {{ row_key }} as row_key,
            {{ resequencer.struct_of(label) }} as label,
            {{ resequencer.verdict_outcome(names.verdict, names.reason, names.settled_at, names.release_position) }} as stored_outcome
        )
    {%- endset -%}
    with {{ resequencer.input_rows(table ~ ' where not ' ~ resequencer.is_other_version(names.reason, rule), rule, stored_row) }}
    {{ resequencer.typed_rows(rule) }}
    {{ resequencer.valid_rows(rule) }}
    {{ resequencer.judged_rows('_valid_rows', rule) }}
    _verdicts as (select {{ resequencer.verdict_columns('', 'accepted_count') }} from _judged)
    select
        row_key, to_json(label) as message, stored_outcome,
        {{ resequencer.verdict_outcome('verdict', 'reason', 'settled_at', 'release_position') }} as outcome
    from _verdicts
{%- endmacro %}
