{% macro set_records_aside() -%}
    {#-
        The adapter calls this after a Spark error in a run. It finds the records that cause the error by bisecting the new records, and
        lists them in resequencer__set_aside. It then recreates the decoder's view, in which they become failures. Returns their number; 0
        means that no record is the cause. Above resequencer__max_undecodable it raises an error. The records stay listed, and the next run
        continues after them.
    -#}
    {%- set computed = _computed_of_records() -%}
    {%- if computed is none or flags.WHICH not in ['run', 'build'] -%}{%- do return(0) -%}{%- endif -%}
    {%- set after = none if flags.FULL_REFRESH else (previous_batch(model_relation('resequencer__ledger')) or {}).get('arrivals_to') -%}
    {%- set stretches = ['intake_cursor > ' ~ cursor_literal(after)] if after is not none else [] -%}
    {#- A run also rereads a table's rows at and below the cursor, and messages that waited for the clock or are routed again. -#}
    {%- do stretches.append('true') if after is none or settings().arrivals_relation is not none or has_subscriptions() -%}

    {%- set found = [] -%}
    {%- set has_window = has_subscriptions() and settings().arrivals_relation is not none -%}
    {%- do _replace_decoder(is_searching=true) if has_window -%}
    {#- An error that occurs without any record (too little memory, an unreadable file) is not caused by a record. -#}
    {%- for stretch in stretches if not found and _error_over_records(computed, stretch, 1, 0) is none -%}
        {%- do _seek_records(computed, stretch, -9223372036854775808, 9223372036854775807, found) -%}
    {%- endfor -%}
    {%- do _replace_decoder(is_searching=false) if found or has_window -%}
    {%- if found | length > settings().max_undecodable -%}
        {%- do setting_error(
            'resequencer__max_undecodable',
            'is ' ~ settings().max_undecodable ~ ', but at least ' ~ found | length
            ~ ' records of this run cause a Spark error. They were set aside, and the next run continues after them.'
            ~ ' The first error: ' ~ found[0].error ~ ' The record: ' ~ found[0].record,
            'check the expressions in resequencer__columns and the patterns of rulesets and subscriptions.'
            ' If they are right, raise the limit.'
            ' After a correction, run with --full-refresh, which reads all records again'
            ~ (' (also set resequencer__route_by: newest, or the old subscriptions are used)' if has_subscriptions() else '')
        ) -%}
    {%- endif -%}
    {%- do return(found | length) -%}
{%- endmacro %}
