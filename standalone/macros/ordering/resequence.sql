{% macro resequence(
    relation, sequence=none, number=none, arrived_at=none, bake_time=none, start=none,
    is_last=none, total=none, tiebreak=none, as_of=none, prefix='', loaded_at=none, lookback=none, max_lag=none,
    sort_key=none, message_id=none, store=none, strict_bake_time=none, planned_times=false, unique_ids=none, bake_time_overrides=none
) -%}
    {%- set is_final = store is not none or loaded_at is not none -%}
    {%- do resequencer.check_sql_argument('arrived_at', arrived_at, is_optional=false) -%}
    {%- do resequencer.check_argument(start != 'auto' or bake_time is not none, 'bake_time', none, "given with start='auto'") -%}
    {%- do resequencer.check_argument(
        strict_bake_time is none or (strict_bake_time is boolean and (is_final or strict_bake_time)), 'strict_bake_time', strict_bake_time,
        'true or false' if is_final else 'true, because the call has no store'
    ) -%}
    {%- set arguments = {
        'sequence': sequence, 'number': number, 'arrived_at': arrived_at, 'bake_time': bake_time, 'start': start,
        'is_last': is_last, 'total': total, 'tiebreak': tiebreak, 'prefix': prefix, 'sort_key': sort_key, 'message_id': message_id,
        'as_of': 'newest' if as_of is none and is_final else as_of, 'max_lag': max_lag, 'planned_times': planned_times,
        'strict_bake_time': not is_final if strict_bake_time is none else strict_bake_time, 'unique_ids': unique_ids,
    } -%}
    {%- set load = arrived_at if loaded_at is none and is_final else loaded_at -%}
    {%- set rule = resequencer.ordering_rule(relation, loaded_at=load, lookback=lookback, **arguments) -%}
    {%- set refresh = resequencer.refresh_of_verdicts(relation, rule) -%}
    {%- set overrides = resequencer.checked_overrides(bake_time_overrides, rule) -%}
    {%- set rule = dict(rule, overrides=overrides, sampled=[relation] + ([this] if refresh.rows is not sameas relation else [])) -%}

    {%- if is_final -%}
        {%- do resequencer.configure_final_model(relation, store, rule, arguments) -%}
        {%- set previous_run = resequencer.previous_verdict_run(refresh.rows, rule, resequencer.hashes_of_rule(relation, rule)) -%}
        {{- resequencer.final_verdicts(refresh.rows, previous_run.rule, previous_run, refresh.guard) -}}
    {%- else -%}
        {%- set columns = resequencer.known_columns(relation) -%}
        {%- set rule = resequencer.with_input_types(rule, relation, columns) -%}
        {%- set rule = resequencer.with_content(rule, columns) -%}
        {{- resequencer._verdicts_of_whole_input(relation, rule, columns, refresh.guard) -}}
        {%- do resequencer.check_valid_rows(relation, rule) -%}
    {%- endif -%}
{%- endmacro %}

{% macro verdict_columns(prefix, position) -%}
    {#- SQL over `_judged`: the input's columns, and the five that every resequence adds. -#}
            input_row.*,
            verdict{{ ' as ' ~ prefix ~ 'verdict' if prefix }},
            reason{{ ' as ' ~ prefix ~ 'reason' if prefix }},
            timestamp_micros(case verdict when 'released' then ready_us when 'pending' then null else arrived_us end)
                as {{ prefix }}settled_at,
            if(verdict = 'released', {{ position }}, null) as {{ prefix }}release_position,
            if(is_first_copy, greatest(arrived_us - overtaken_us, 0) div 1000, null) as {{ prefix }}lateness_ms
{%- endmacro %}

{% macro last_select_of_verdicts(guard) -%}
    {#- `guard` is the result of check_refresh. -#}
    select * from _verdicts
    {%- if guard %}
    {{ resequencer.union_with_guard('_verdicts', guard) }}
    {%- endif %}
{%- endmacro %}

{% macro row_key_name(prefix) -%}
    {%- if execute and resequencer.configured_key() == ['_row_key'] -%}{%- do return('_row_key') -%}{%- endif -%}
    {%- do return(prefix ~ '_row_key') -%}
{%- endmacro %}

{% macro _verdicts_of_whole_input(relation, rule, columns, guard) -%}
    {#- The outer select lets the user's own CTEs stand before the call. -#}
    {%- set row_key = resequencer.row_key_name(rule.prefix) -%}
    {%- set merged = resequencer.rows_to_merge(relation, rule, columns, row_key) if resequencer.is_incremental_model() else {} -%}
    select * from (
    with {{ resequencer.input_rows(relation, rule) }}

    {{ resequencer.typed_rows(rule) }}

    {% if merged.steps -%}
    {{ merged.steps }}

    {% endif -%}
    {{ resequencer.valid_rows(rule, join=merged.get('join')) }}

    {{ resequencer.judged_rows('_valid_rows', rule) }}

    _verdicts as (

        select
            {{ resequencer.verdict_columns(rule.prefix, 'accepted_count') }}
            {%- if resequencer.is_incremental_model() or resequencer.is_incremental_run() %},
            -- A new copy may take the key of another. No key ever vanishes, so a merge needs no delete.
            {{ resequencer.row_key_of(rule, 'sequence_key', rule.whole, resequencer.number_of_copy(rule)) | indent(4) }} as {{ row_key }}
            {%- endif %}
        from _judged

    )

    {{ resequencer.last_select_of_verdicts(guard) }}
    )
{%- endmacro %}
