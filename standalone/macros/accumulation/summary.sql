{#- The summary (tables/summary.sql) of accumulate has the newest position of each sequence, with the state after it. -#}

{% macro upkeep_of_states(call, stored_types, stored) -%}
    {#-
        The entries `summary` and `has_upkeep` of the plan. Only the post-hook learns the size of a first build.
        That hook knows only the arguments of the parse. A pre-hook could change the model after this check.
    -#}
    {%- set parsed = resequencer.has_upkeep() and model.config.meta.get('resequencer_accumulation') -%}
    {%- if not parsed or resequencer.hash_of_accumulation(parsed.sequence, parsed.initial, parsed.step) != call.definition -%}
        {%- do return({'summary': none, 'has_upkeep': false}) -%}
    {%- endif -%}
    {%- if not stored.run -%}{%- do return({'summary': none, 'has_upkeep': true}) -%}{%- endif -%}
    {%- set upkeep = resequencer.upkeep_after_run(
        resequencer._format_of_states(parsed, stored_types), stored.run, stored.run + 1, stored.table_rows
    ) -%}
    {%- do return({'summary': none if resequencer.has_pre_hook() else upkeep.summary, 'has_upkeep': upkeep.is_due}) -%}
{%- endmacro %}

{% macro keep_states_quick() -%}
    {#- The post-hook of a model of accumulate. It gives no SQL. -#}
    {%- do resequencer.run_upkeep(resequencer.consumer_names('').state_run, resequencer._renew_states) if resequencer.has_upkeep() -%}
{%- endmacro %}

{% macro _renew_states(newest, mark) -%}
    {%- set call = model.config.meta.resequencer_accumulation -%}
    {%- set format = resequencer._format_of_states(call, resequencer.types_of_columns(this)) -%}
    {%- set upkeep = resequencer.upkeep_after_run(format, newest.run, newest.run, newest.table_rows) -%}
    {%- if upkeep.is_summary_due -%}
        {%- set query -%}
            with {{ resequencer.stored_states(call, upkeep.summary, newest.run) }}
            {{ resequencer.newest_states('_stored_states') }}
        {%- endset -%}
        {%- do resequencer.replace_summary(query, format, newest, mark) -%}
    {%- endif -%}
{%- endmacro %}

{% macro stored_states(call, summary, last_run) -%}
    {#- A step with the model's states up to a run. It has at least the newest one of each sequence. -#}
    {%- set names = resequencer.consumer_names(call.prefix) -%}
    _stored_states as (

        select
            {{ resequencer.key_of_state(call.sequence) }} as _state_key,
            {{ names.release_position }} as _state_position,
            {{ resequencer.struct_of(resequencer.named_columns(call.step | sort)) }} as _state
        from {{ this }}
        where {{ names.state_run }} between {{ summary.run + 1 if summary else 1 }} and {{ last_run }}
        {%- if summary %}
        union all
        select _state_key, _state_position, _state from {{ summary.rows }}
        {%- endif %}

    )
{%- endmacro %}

{% macro newest_states(rows) -%}
        select _state_key, max(_state_position) as _state_position, max_by(_state, _state_position) as _state
        from {{ rows }}
        group by {{ resequencer.hash_of_key('_state_key') }}, _state_key
{%- endmacro %}

{% macro key_of_state(sequence) -%}
    {%- do return(resequencer.numbered_struct(sequence or ['true'])) -%}
{%- endmacro %}

{% macro type_of_state(types) -%}
    {#- The entries are sorted by name, so that the order of the call's entries may change. -#}
    struct<{% for name in types | sort %}`{{ name }}`:{{ resequencer.quoted_type(types[name]) }}{{ ',' if not loop.last }}{% endfor %}>
{%- endmacro %}

{% macro _format_of_states(call, types) -%}
    {#- Change the first value of `layout` whenever the summary's columns or their meaning change. -#}
    {%- do return({
        'layout': resequencer.definition_hash(1, 'accumulate', call.prefix, types),
        'contents': resequencer.hash_of_accumulation(call.sequence, call.initial, call.step),
    }) -%}
{%- endmacro %}
