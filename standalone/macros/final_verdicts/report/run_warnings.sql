{% macro warnings_of_run(table, rule, names, run, kinds) -%}
    {#- Sentences on the rows of a run that need a look. `kinds` has the run's counts, and only a count above zero costs a query. -#}
    {%- set rows = table ~ ' where ' ~ names.run ~ ' = ' ~ run -%}
    {%- set failures = kinds | selectattr('verdict', 'eq', 'failure') | sort(attribute='reason') | list -%}
    {%- set conflicts = kinds | selectattr('reason', 'eq', 'conflicting_duplicate') | sum('row_count') -%}
    {%- set odd = kinds | selectattr('reason', 'in', ['edited', 'awaiting_confirmation'] + ['before_start'] * rule.assumes_start)
        | selectattr('new_count') | sort(attribute='reason') | list -%}
    {%- set columns = resequencer.types_of_columns(table) if failures or conflicts or odd else {} -%}
    {%- set rule = dict(rule, arrived_at=resequencer.stored_arrival(rule.arrived_at, columns)) -%}
    {%- set late_count, new_count = kinds | selectattr('reason', 'eq', 'late') | sum('new_count'), kinds | sum('new_count') -%}
    {%- set suspects = resequencer._suspects_of_restart(run, kinds) -%}
    {%- set of_odd = [] -%}
    {%- for kind in odd -%}{%- do of_odd.append(resequencer._odd_number_warning(rows, rule, names, kind)) -%}{%- endfor -%}
    {%- do return(of_odd + [
        failures and resequencer._failure_warning(rows, rule, names, failures),
        conflicts and resequencer._conflict_warning(rows, rule, names, conflicts),
        late_count >= 10 and late_count * 2 > new_count and resequencer._late_warning(late_count, new_count),
        suspects and resequencer._restart_warning(table, rule, names, run, suspects),
    ] | select | list) -%}
{%- endmacro %}

{% macro _failure_warning(rows, rule, names, failures) -%}
    {%- set commonest = failures | sort(attribute='row_count', reverse=true) | first -%}
    {%- set found = resequencer._example_of(rows, rule, names, 'failure', commonest.reason) -%}
    {%- do return(
        resequencer.counted(failures | sum('row_count'), 'row has', 'rows have') ~ ' failed. The commonest reason is '
        ~ commonest.reason ~ (', as in a row' if found.sequence else '') ~ resequencer._of_sequence(found) ~ '. '
        ~ resequencer.cause_of_failure(commonest.reason, found.value, rule)
    ) -%}
{%- endmacro %}

{% macro _odd_number_warning(rows, rule, names, kind) -%}
    {%- set found = resequencer._example_of(rows, rule, names, kind.verdict, kind.reason) -%}
    {%- do return(
        resequencer.counted(kind.new_count, 'row has', 'rows have') ~ ' the reason ' ~ kind.reason ~ ', such as a row'
        ~ resequencer._of_sequence(found) ~ '. ' ~ resequencer.cause_of_failure(kind.reason, found.number, rule)
    ) -%}
{%- endmacro %}

{% macro _conflict_warning(rows, rule, names, count) -%}
    {%- set found = resequencer._example_of(rows, rule, names, 'bypass', 'conflicting_duplicate') -%}
    {%- set repeats = resequencer.counted(count, 'row repeats', 'rows repeat') -%}
    {%- if rule.is_sorted -%}
        {%- do return(
            repeats ~ ' a sort key and a message_id with other contents, such as a row' ~ resequencer._of_sequence(found)
            ~ '. The first copy has won. Fix: if these are different messages, give a message_id that tells them apart.'
            ~ ' If the id alone names a message, give unique_ids=true.'
        ) -%}
    {%- endif -%}
    {%- do return(
        repeats ~ ' a number with ' ~ ('another message_id' if rule.content_id else 'other contents') ~ ', such as number ' ~ found.number
        ~ resequencer._of_sequence(found) ~ '. The first copy has won. Fix: if the counter has restarted, add a boot id to sequence.'
        ~ ('' if rule.content_id else ' If copies differ in a column that does not matter, give message_id.')
    ) -%}
{%- endmacro %}

{% macro _late_warning(late_count, new_count) -%}
    {%- do return(
        'Most new rows are late: {:,} of {:,}.'.format(late_count, new_count) ~ ' A file may have landed late, or a sender may have'
        ~ ' restarted. Fix: to release such rows, run the operation resequencer.judge_again with late: true.'
        ~ ' To wait for them next time, give a longer bake_time.'
    ) -%}
{%- endmacro %}

{% macro _suspects_of_restart(run, kinds) -%}
    {#- Most runs have a sequence whose only row is bypassed. Such a sequence is worth a query only in every tenth run. -#}
    {%- set bypassed, suspects = kinds | selectattr('verdict', 'eq', 'bypass') | list, [] -%}
    {%- set is_worth_a_query = run % 10 == 0 or bypassed | selectattr('longest_streak', 'ge', 3) | list
        or bypassed | sum('row_count') * 2 > kinds | sum('new_count') -%}
    {%- for kind in bypassed if is_worth_a_query -%}{%- do suspects.extend(kind.suspects) -%}{%- endfor -%}
    {%- do return(suspects) -%}
{%- endmacro %}

{% macro _restart_warning(table, rule, names, run, suspects) -%}
    {#- The newest 20 runs count. Duplicates with one or two arrival times are a load that was sent again. -#}
    {%- set query -%}
        select max({{ resequencer._sequence_text(rule) }}) as sequence, count(*) as row_count, mode({{ names.reason }}) as reason
        from (
            select *, max(if({{ names.verdict }} in ('released', 'pending'), {{ names.arrived_us }}, null))
                over (partition by {{ rule.sequence_key }}) as _accepted_us
            from {{ table }}
            where {{ names.run }} between {{ run - 19 }} and {{ run }}
                and xxhash64({{ rule.sequence_key }}) in ({{ suspects | unique | join(', ') }})
        )
        where {{ names.verdict }} = 'bypass' and ({{ names.arrived_us }} <= _accepted_us) is not true
        group by {{ rule.sequence_key }}
        having count_if({{ names.reason }} <> 'duplicate') >= 10 or (count(*) >= 10 and count(distinct {{ names.arrived_us }}) > 2)
        order by 2 desc, 1
        limit 1
    {%- endset -%}
    {%- for found in resequencer.all_rows(query) -%}
        {%- do return(
            'The newest {:,} rows'.format(found.row_count) ~ resequencer._of_sequence(found) ~ ' are all bypassed, most of them as '
            ~ found.reason ~ '. ' ~ ('Unless a file has landed late, its' if found.reason == 'late' else 'Its') ~ (
                ' sort key may have gone back. In that case, give a key that only rises.' if rule.is_sorted
                else ' counter may have restarted. In that case, add a boot id to sequence, or give the time of the sender as sort_key.'
            )
        ) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _example_of(rows, rule, names, verdict, reason) -%}
    {%- set query -%}
        select
            {{ resequencer._sequence_text(rule) }} as sequence,
            {{ names.number }} as number,
            {{ resequencer.failed_value(rule, names.reason) }} as value
        from {{ rows }} and {{ names.verdict }} = '{{ verdict }}' and {{ names.reason }} = '{{ reason }}'
        order by 3 nulls last, 1, 2
        limit 1
    {%- endset -%}
    {%- do return(resequencer.first_row(query)) -%}
{%- endmacro %}

{% macro _sequence_text(rule) -%}
    left(concat_ws(', '{% for sql in rule.sequence %}, string({{ sql }}){% endfor %}), 100)
{%- endmacro %}

{% macro _of_sequence(found) -%}
    {%- do return(' of the sequence ' ~ found.sequence if found.sequence else '') -%}
{%- endmacro %}
