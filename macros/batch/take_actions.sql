{% macro take_actions(inputs, batch) -%}
    {#-
        Looks up which kinds of actions a batch has, for has_action and the batch's begins_anew. The ledger is compiled without the steps of
        the other kinds: planning them would take most of a run's time, and a resend reads history.
    -#}
    {%- set taken = run_query(
        'select distinct record.action from ' ~ inputs ~ " where kind = 'action' and intake <= " ~ (batch.inputs_to or 0)
        ~ ' and intake > ' ~ (0 if batch.is_rebuild else batch.inputs_from or 0)
        ~ " union select case disposition when 'fill' then 'skip' else input.action end from " ~ ledger_relation()
        ~ " where disposition in ('fill', 'input') and (disposition = 'fill' or reason = 'action')"
        ~ ' and batch_group = ' ~ (batch.previous or 0)
    ).columns[0].values() -%}
    {%- do batch.update({'begins_anew': batch.begins_anew or 'reset' in taken}) -%}
    {%- do context.update({'_resequencer_actions': {
        'any': taken | length > 0,
        'fills': 'skip' in taken or 'gap_fill' in taken,
        'resend': 'resend' in taken,
        'drop': 'drop' in taken,
        'reset': batch.begins_anew,
    }}) -%}
{%- endmacro %}
