{% macro status_of_verdicts(relation, sequence=none, end=none, prefix='', sort_key=none) -%}
    {%- do resequencer.refuse_incremental_model('status_of_verdicts') -%}
    {%- do resequencer.check_sql_argument('sort_key', sort_key) -%}
    {%- set verdicts = resequencer._stored_verdicts(relation, sequence, end, prefix, sort_key) -%}
    {{ resequencer.status_per_sequence(verdicts, resequencer.list_argument('sequence', sequence), prefix) }}
{%- endmacro %}

{% macro gaps_of_verdicts(relation, sequence=none, end=none, prefix='', sort_key=none) -%}
    {%- do resequencer.refuse_incremental_model('gaps_of_verdicts') -%}
    {%- set verdicts = resequencer._stored_verdicts(relation, sequence, end, prefix, sort_key) -%}
    {%- do resequencer.refuse_sort_key('gaps_of_verdicts') if verdicts.known.sorted -%}
    {{ resequencer.gaps_per_sequence(verdicts, resequencer.list_argument('sequence', sequence), prefix) }}
{%- endmacro %}

{% macro _stored_verdicts(relation, sequence, end, prefix, sort_key) -%}
    {#- The rows of a model of resequence with loaded_at, as verdicts_for_gaps gives them. Nothing is judged again. -#}
    {%- do resequencer.check_relation_argument(relation) -%}
    {%- do resequencer.check_prefix(prefix) -%}
    {%- do resequencer.check_end(end) -%}
    {%- set sequence, end = resequencer.list_argument('sequence', sequence), none if end is none else end | string -%}
    {%- set names, columns = resequencer.verdict_names(prefix, is_sorted=true), resequencer.known_columns(relation) -%}
    {%- do resequencer._check_model_of_verdicts(relation, columns, sequence, names, sort_key) -%}
    {%- set sort_key = names.sort_key if names.sort_key in columns else sort_key -%}
    {%- do resequencer.check_argument(not (sort_key and end), 'end', end, 'left out, because the model has a sort_key') -%}
    {%- set rule = resequencer.with_input_types({'sequence': sequence, 'end': end, 'tiebreak': [], 'clock': {}}, relation, columns) -%}
    {%- set keys = resequencer.run_fact_keys() -%}

    {%- set steps -%}
    _stored_rows as (

        -- One row per stored row. Each run writes the held rows again, so they have the newest clock.
        select
            {{ resequencer.sequence_key_of(sequence) }} as sequence_key,
            {%- if end %}
            {{ resequencer.lacks_sequence(sequence, rule.types) }} as lacks_sequence,
            {{ resequencer.expected_end(end, rule.types.get(end)) | indent(4) }} as expected_end,
            {%- endif %}
            {%- if sort_key %}
            {{ sort_key }} as sort_key,
            {%- else %}
            {%- if columns %}
            {{ names.number }} as number,
            {%- else %}
            if(contains({{ names.last_run }}, '"sort_key"'), raise_error(
                'The model has a sort_key, and so no gaps. Fix: give status_of_verdicts that argument, too.'
            ), {{ names.number }}) as number,
            {%- endif %}
            {{ names.verdict }} = 'released' or {{ names.reason }} in ('late', 'waiting_for_predecessor', 'baking') as is_first_copy,
            unix_micros({{ names.settled_at }}) as ready_us,
            {{ names.start }} as start,
            {{ names.total }} as unannounced_total,
            {{ names.reason }} <=> 'before_start' as is_before_start,
            {{ names.last_number }} as announced_last,
            {%- endif %}
            {{ names.arrived_us }} as arrived_us,
            {{ names.verdict }} as verdict,
            {{ names.release_position }} as release_position,
            case
                when {{ names.reason }} in ('waiting_for_predecessor', 'baking')
                    then bigint(get_json_object({{ names.last_run }}, '$.{{ keys.clock_us }}'))
            end as held_until_us
        from {{ relation }}

    ),

    {{ '_verdict_rows' if sort_key else '_hashed_rows' }} as (

        select *, {{ resequencer.sequence_hash(rule) }} as sequence_hash from _stored_rows distribute by sequence_hash, sequence_key

    ),
    {%- if not sort_key %}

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
    {%- endif %}
    {%- endset -%}
    {%- set known = {'sorted': true} if sort_key else {'start': 'start', 'announced': true, 'end': end, 'total': true, 'deleted': true} -%}
    {%- do return({'steps': steps, 'known': known}) -%}
{%- endmacro %}

{% macro _check_model_of_verdicts(relation, columns, sequence, names, sort_key) -%}
    {#- Another `sequence` than the model's would mix the numbers of several sequences, and hide their gaps. -#}
    {%- if not resequencer.can_be_queried(relation) -%}{%- do return(none) -%}{%- endif -%}
    {%- do resequencer.check_argument(
        names.last_run in columns, 'relation', relation | string, 'a model of resequence with loaded_at and the same prefix'
    ) -%}
    {%- for row in run_query('select ' ~ names.last_run ~ ' from ' ~ relation ~ ' limit 1').rows -%}
        {%- set stored = fromjson(row[0])[resequencer.run_fact_keys().definition] -%}
        {%- set wanted = 'written as in the call of resequence in ' ~ relation -%}
        {%- do resequencer.check_argument(
            stored['sequence'] == resequencer.definition_hash(sequence), 'sequence', sequence or none, wanted
        ) -%}
        {%- do resequencer.check_argument(
            ('sort_key' in stored) == (sort_key is not none or names.sort_key in columns), 'sort_key', sort_key, wanted
        ) -%}
    {%- endfor -%}
{%- endmacro %}
