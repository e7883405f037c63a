{% macro status_of_verdicts(relation, sequence=none, end=none, prefix='', sort_key=none) -%}
    {%- do resequencer.refuse_incremental_model('status_of_verdicts') -%}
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
    {#- The segments of a model of final verdicts, as verdicts_for_gaps gives them. Nothing is judged again. -#}
    {%- set stored = resequencer.stored_model(relation, sequence, prefix, sort_key, end) -%}
    {%- set names, end, more = stored.names, stored.end, {} -%}
    {%- if end -%}
        {%- set lacks_sequence = resequencer.lacks_sequence(stored.sequence, stored.types) -%}
        {%- set value = resequencer.expected_end(end, stored.types.get(end)) -%}
        {%- do more.update({'expected_end': 'if(' ~ lacks_sequence ~ ', null, ' ~ value ~ ')'}) -%}
    {%- endif -%}
    {%- set summary = none if end else resequencer._summary_for_table(relation, stored) -%}
    {%- set columns = (['sequence_key'] + resequencer.aggregates_of_segments(stored) | list) | join(', ') -%}

    {%- set steps -%}
    {{ resequencer.segments_of_stored_rows(relation, stored, resequencer.is_after_summary(summary, names), more) }}

    {% if summary -%}
    _all_segments as (

        -- The summary has the rows that were settled up to run {{ summary.run }}.
        select {{ columns }} from _row_segments
        union all
        select {{ columns }} from {{ summary.rows }}

    ),

    {% endif -%}
    {#- Any row may be the one that `end` names, so all stay apart. -#}
    {% if not end -%}
    {{ resequencer.joined_segments('_all_segments' if summary else '_row_segments', stored) }}

    {% endif -%}
    {{ resequencer.bridged_segments('_segments', '_row_segments' if end else '_joined_segments', stored, more | list) }}
    {%- endset -%}
    {%- set known = {'sorted': true} if stored.sort_key
        else {'start': 'max(start) over whole', 'announced': true, 'end': end, 'total': true, 'stored': true} -%}
    {%- do return({'steps': steps, 'known': known}) -%}
{%- endmacro %}

{% macro _summary_for_table(relation, stored) -%}
    {#- Only a table is computed right after this check. A view is read later, and a pre-hook may change the model. -#}
    {%- set is_read_now = config.get('materialized') == 'table' and resequencer.can_be_queried(relation)
        and not (resequencer.has_pre_hook() or resequencer.is_partial_run()) -%}
    {%- if not (is_read_now and resequencer.has_summary(relation)) -%}{%- do return(none) -%}{%- endif -%}
    {%- set layout = resequencer.layout_of_summary(stored.sequence, stored.names, stored.columns) -%}
    {%- do return(resequencer.valid_summary(relation, layout, resequencer.size_of_model(relation, stored.names.run).run)) -%}
{%- endmacro %}
