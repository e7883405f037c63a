{% macro print_run_counts(model=none) -%}
    {#- An operation, or without the argument the post-hook of a model of final verdicts. It gives no SQL. -#}
    {%- set is_hook = model is none and flags.WHICH != 'run-operation' -%}
    {%- if not execute or (is_hook and not resequencer.is_incremental_model()) -%}{%- do return('') -%}{%- endif -%}
    {%- set own = resequencer.own_run() if is_hook else {} -%}
    {%- set name = own.node.name if own else model -%}
    {%- set named = resequencer.named_model(name, own.get('node')) -%}
    {%- set rule = resequencer.ordering_rule(named.table, **named.arguments) -%}
    {%- set names = resequencer.verdict_names(rule.prefix, is_sorted=true) -%}
    {%- set run = own.get('run') or resequencer.size_of_model(named.table, names.run).run -%}

    {#- The pending rows of a run that has written nothing belong to an earlier run. -#}
    {%- set all_kinds = resequencer._rows_of_run(named.table, rule, names, run, own.get('is_small')) -%}
    {%- set kinds = all_kinds | selectattr('is_own') | list -%}
    {%- set lines = [
        name ~ ', run ' ~ run ~ ': ' ~ resequencer._counts_of(kinds) if kinds
        else '{}: no new rows, {:,} pending. {}'.format(name, all_kinds | sum('row_count'), resequencer._clock_of_run(all_kinds))
        if all_kinds else name ~ ': no new or pending rows.'
    ] -%}
    {%- do lines.extend(resequencer._notes_on_clock(name, kinds or all_kinds, named.arguments)) if not kinds | sum('new_count') -%}
    {%- for line in lines -%}{%- do log(line, info=true) if own else print(line) -%}{%- endfor -%}
    {%- for warning in resequencer.warnings_of_run(named.table, rule, names, run, kinds) -%}
        {%- do (exceptions.warn if own else print)(resequencer.printable('Warning for ' ~ name ~ ': ' ~ warning)) -%}
    {%- endfor -%}
    {%- do return('') -%}
{%- endmacro %}

{% macro _rows_of_run(table, rule, names, run, is_small) -%}
    {#-
        One entry per verdict and reason, for the run's own rows and for other pending ones.
          due_count  the number of rows whose own wait would be over by the current time
          suspects   the hashes of some sequences whose newest rows are bypassed. One of them has the `longest_streak` of such rows
    -#}
    {%- set first_part = rule.is_sorted and {'sql': rule.key_parts[0], 'type': none} -%}
    {%- set starts_us = resequencer.stored_timer_start(names, first_part, rule.is_planned) -%}
    {%- set is_new = 'true' if run == 1 else 'startswith(' ~ resequencer.stored_row_key(table, names) ~ ", '" ~ run ~ "-')" -%}
    {%- set query -%}
        with _of_sequences as (
            select
                xxhash64({{ rule.sequence_key }}) as sequence_hash,
                {{ names.verdict }} as verdict,
                {{ names.reason }} as reason,
                {{ names.run }} = {{ run }} as is_own,
                if({{ names.verdict }} = 'bypass', {{ names.arrived_us }}, null) as bypassed_us,
                count(*) as row_count,
                count_if({{ is_new }}) as new_count,
                count_if(case
                    when {{ resequencer.is_held(names.reason) }} then {{ starts_us }} + {{ resequencer.stored_bake_us(names.last_run) }}
                    when {{ names.reason }} = 'after_clock' then {{ names.arrived_us }}
                end <= unix_micros(now())) as due_count,
                max(if({{ names.verdict }} in ('released', 'pending'), {{ names.arrived_us }}, null)) as accepted_us,
                first({{ resequencer.stored_fact(names.last_run, 'clock_us') }}) as clock_us
            from {{ resequencer.in_one_task(table, is_small) }}
            where {{ names.run }} = {{ run }} or {{ names.settled_run }} is null
            group by 1, 2, 3, 4, 5
        ),

        _streaks as (
            select *, sum(if(is_in_streak, row_count, 0)) over (partition by sequence_hash) as streak
            from (
                select *, verdict = 'bypass' and (bypassed_us <= max(accepted_us) over whole) is not true as is_in_streak
                from _of_sequences
                window whole as (partition by sequence_hash)
            )
        )

        select
            verdict, reason, is_own, sum(row_count) as row_count, sum(new_count) as new_count, sum(due_count) as due_count,
            max(clock_us) as clock_us, max(streak) as longest_streak,
            slice(sort_array(collect_set(if(is_in_streak, struct(streak, sequence_hash), null)), false).sequence_hash, 1, 1000) as suspects
        from _streaks
        group by verdict, reason, is_own
    {%- endset -%}
    {%- do return(resequencer.all_rows(query)) -%}
{%- endmacro %}

{% macro _counts_of(kinds) -%}
    {%- set parts = [] -%}
    {%- for verdict, word in {'released': 'released', 'pending': 'pending', 'bypass': 'bypassed', 'failure': 'failed'}.items() -%}
        {%- set of_verdict, reasons = kinds | selectattr('verdict', 'eq', verdict) | list, [] -%}
        {%- for kind in of_verdict | sort(attribute='reason') if verdict in ['bypass', 'failure'] -%}
            {%- do reasons.append('{:,} {}'.format(kind.row_count, kind.reason)) -%}
        {%- endfor -%}
        {%- set details = ' (' ~ reasons | join(', ') ~ ')' if reasons else '' -%}
        {%- do parts.append('{:,} {}'.format(of_verdict | sum('row_count'), word) ~ details) -%}
    {%- endfor -%}
    {%- do return('{:,} new, {}. {}'.format(kinds | sum('new_count'), parts | join(', '), resequencer._clock_of_run(kinds))) -%}
{%- endmacro %}

{% macro _clock_of_run(kinds) -%}
    {%- set clock_us = kinds | map(attribute='clock_us') | max -%}
    {%- do return('The clock is ' ~ (resequencer.shown_time(clock_us) if clock_us > -62135596800000000 else 'not set yet') ~ '.') -%}
{%- endmacro %}

{% macro _notes_on_clock(name, kinds, arguments) -%}
    {%- set due = kinds | selectattr('due_count') | list -%}
    {%- if not due or arguments.as_of != 'newest' -%}{%- do return([]) -%}{%- endif -%}
    {%- set rows_wait = resequencer.counted(due | sum('due_count'), 'pending row waits', 'pending rows wait') -%}
    {%- set sentences = [
        name ~ ': ' ~ rows_wait ~ ' only for a newer arrival, which moves the clock.',
        'An arrival time that was in the future does not move it. A time without a zone counts as UTC.'
        if due | selectattr('reason', 'eq', 'after_clock') | list,
        'If the input is quiet, max_lag ends the wait ' ~ arguments.max_lag ~ ' after the bake time.' if arguments.max_lag is not none
        else "If the input can fall quiet, give a max_lag above your loader's longest delay, such as max_lag='2h'.",
    ] -%}
    {%- do return([sentences | select | join(' ')]) -%}
{%- endmacro %}
