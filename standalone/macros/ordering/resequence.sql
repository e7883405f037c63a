{% macro resequence(
    relation, sequence=none, number=none, arrived_at=none, bake_time=none, start=1,
    is_last=none, total=none, tiebreak=none, as_of=none, prefix='', loaded_at=none, lookback=none, max_lag=none
) -%}
    {%- set rule = resequencer.ordering_rule(
        relation, sequence, number, arrived_at, bake_time, start, is_last, total, tiebreak, as_of, prefix, max_lag,
        loaded_at=loaded_at, lookback=lookback
    ) -%}
    {%- do resequencer.check_sql_argument('arrived_at', arrived_at, is_optional=false) -%}
    {%- do resequencer.check_argument(start != 'auto' or bake_time is not none, 'bake_time', none, "given with start='auto'") -%}
    {%- if loaded_at -%}
        {%- do resequencer.note_arguments({
            'sequence': sequence, 'number': number, 'arrived_at': arrived_at, 'bake_time': bake_time, 'start': start,
            'is_last': is_last, 'total': total, 'tiebreak': tiebreak, 'prefix': prefix,
        }) -%}
        {{- resequencer.final_verdicts(relation, rule, resequencer.previous_verdict_run(relation, rule)) -}}
    {%- else -%}
        {{- resequencer._verdicts_of_whole_input(relation, rule) -}}
        {%- do resequencer.check_valid_rows(relation, rule) -%}
    {%- endif -%}
{%- endmacro %}

{% macro verdict_columns(prefix, position) -%}
    {#- SQL over judged_rows: the input's columns, and the five that every resequence adds. -#}
    input_row.*,
    verdict as {{ prefix }}verdict,
    reason as {{ prefix }}reason,
    timestamp_micros(case verdict when 'released' then ready_us when 'pending' then null else arrived_us end) as {{ prefix }}settled_at,
    if(verdict = 'released', {{ position }}, null) as {{ prefix }}release_position,
    if(is_first_copy, greatest(arrived_us - overtaken_us, 0) div 1000, null) as {{ prefix }}lateness_ms
{%- endmacro %}

{% macro row_key_name(prefix) -%}
    {%- if execute and resequencer.configured_key() == ['_row_key'] -%}{%- do return('_row_key') -%}{%- endif -%}
    {%- do return(prefix ~ '_row_key') -%}
{%- endmacro %}

{% macro _verdicts_of_whole_input(relation, rule) -%}
    {%- set row_key = resequencer.row_key_name(rule.prefix) -%}
    {%- set rows = resequencer.rows_to_merge(relation, rule, rule.prefix, row_key) if resequencer.is_incremental_model() else relation -%}
    {%- set rule = resequencer.with_clock(rule, 'select ' ~ rule.arrived_at ~ ' as at from ' ~ relation) -%}
    select
        {{ resequencer.verdict_columns(rule.prefix, 'accepted_count') }}
        {%- if resequencer.is_incremental_model() or resequencer.is_incremental_run() %},
        -- A new copy may take the key of another. No key ever vanishes, so a merge needs no delete.
        -- With a collation, each spelling of a sequence counts its own copies.
        {{ resequencer.row_key_of('sequence_key', 'number', 'row_number() over (
            partition by sequence_hash, sequence_key, number,
                if(' ~ resequencer.is_collated('sequence_key') ~ ', to_json(sequence_key), null)
            order by arrival
        )') }} as {{ row_key }}
        {%- endif %}
    from ({{ resequencer.judged_rows(resequencer.typed_rows(rows, rule), rule) }})
{%- endmacro %}
