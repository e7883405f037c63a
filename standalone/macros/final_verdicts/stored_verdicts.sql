{% macro status_of_verdicts(relation, sequence=none, end=none, prefix='') -%}
    {%- set columns = resequencer.list_argument('sequence', sequence) -%}
    {%- do resequencer.refuse_incremental_model('status_of_verdicts') -%}
    {{ resequencer.status_per_sequence(resequencer._stored_verdicts(relation, columns, end, prefix), columns, prefix) }}
{%- endmacro %}

{% macro gaps_of_verdicts(relation, sequence=none, end=none, prefix='') -%}
    {%- set columns = resequencer.list_argument('sequence', sequence) -%}
    {%- do resequencer.refuse_incremental_model('gaps_of_verdicts') -%}
    {{ resequencer.gaps_per_sequence(resequencer._stored_verdicts(relation, columns, end, prefix), columns, prefix) }}
{%- endmacro %}

{% macro _stored_verdicts(relation, sequence, end, prefix) -%}
    {#- The rows of a model of resequence with loaded_at, as verdicts_for_gaps gives them. Nothing is judged again. -#}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_prefix(prefix) -%}
    {%- set names = resequencer.verdict_names(prefix) -%}
    {%- set columns = resequencer.known_columns(relation) -%}
    {%- do resequencer._check_model_of_verdicts(relation, columns, sequence, names) -%}
    {%- do resequencer.check_end(end) -%}
    {%- set end = none if end is none else end | string -%}
    {%- set rule = resequencer.with_input_types({'sequence': sequence, 'end': end, 'tiebreak': [], 'clock': {}}, relation, columns) -%}
    {%- set steps -%}
    _stored_rows as (

        -- One row per stored row.
        select
            {{ resequencer.sequence_key_of(sequence) }} as sequence_key,
            {%- if end %}
            {{ resequencer.lacks_sequence(sequence, rule.types) }} as lacks_sequence,
            {{ resequencer.expected_end(end, rule.types.get(end)) | indent(4) }} as expected_end,
            {%- endif %}
            {{ names.number }} as number,
            {{ names.arrived_us }} as arrived_us,
            {{ names.verdict }} as verdict,
            {{ names.verdict }} = 'released' or {{ names.reason }} in ('late', 'waiting_for_predecessor', 'baking') as is_first_copy,
            unix_micros({{ names.settled_at }}) as ready_us,
            {{ names.release_position }} as release_position,
            {{ names.start }} as start,
            {{ names.total }} as unannounced_total,
            {{ names.reason }} <=> 'before_start' as is_before_start,
            {{ names.last_number }} as announced_last
        from {{ relation }}

    ),

    _hashed_rows as (

        select *, {{ resequencer.sequence_hash(rule) }} as sequence_hash from _stored_rows distribute by sequence_hash, sequence_key

    ),

    _verdict_rows as (

        -- Number minus position stays the same while no number is skipped. The rows inside such a run may have been deleted.
        select
            *,
            max(announced_last) over whole as last_announced,
            max(if(announced_last is null, null, arrived_us)) over whole as announced_us,
            if(release_position is null, number, max(number) over (
                partition by sequence_hash, sequence_key, cast(number as decimal(20, 0)) - release_position
            )) as reaches
        from _hashed_rows
        window whole as (partition by sequence_hash, sequence_key)

    ),
    {%- endset -%}
    {%- do return({'steps': steps, 'known': {'start': 'start', 'announced': true, 'end': end, 'total': true, 'deleted': true}}) -%}
{%- endmacro %}

{% macro _check_model_of_verdicts(relation, columns, sequence, names) -%}
    {#- Another `sequence` than the model's would mix the numbers of several sequences, and hide their gaps. -#}
    {%- if not resequencer.can_be_queried(relation) -%}{%- do return(none) -%}{%- endif -%}
    {%- do resequencer.check_argument(
        names.last_run in columns, 'relation', relation | string,
        'a model of resequence with loaded_at and the same prefix'
    ) -%}
    {%- for row in run_query('select ' ~ names.last_run ~ ' from ' ~ relation ~ ' limit 1').rows -%}
        {%- set stored = fromjson(row[0])[resequencer.run_fact_keys().definition] -%}
        {%- do resequencer.check_argument(
            stored['sequence'] == resequencer.definition_hash(sequence), 'sequence', sequence or none,
            'written as in the call of resequence in ' ~ relation
        ) -%}
    {%- endfor -%}
{%- endmacro %}
