{% macro stored_run(relation, rule, names, types, hashes) -%}
    {#-
        The model's newest_verdict_run. `types` has the model's columns. It stops at an edit of the call that would do harm.
          least_clock_us  the clock that as_of or max_lag gives, if that is known before the query
          highest_load    the highest load among the run's rows
          pending_count   the number of pending rows. `reopened_count` has those that judge_again has made pending
          pending_loads   their lowest 20 loads. `pending_up_to` is their highest load, and `has_pending_without_load` covers the rest
          passed_us       the newest of their arrivals that is not in the future. `has_passed` says whether one of those is unjudged
    -#}
    {%- do resequencer._check_stored_arguments(relation, rule, types) if names.last_run in types -%}
    {%- set fixed_clock = not rule.clock.is_current_time and (rule.clock.constant or rule.clock.given) -%}
    {%- set is_fixed_clock = fixed_clock and resequencer.can_be_queried(this, [fixed_clock]) -%}
    {%- set by_lag = 'bigint(null)' if rule.clock.max_lag_us is none else 'unix_micros(now()) - ' ~ rule.clock.max_lag_us -%}
    {%- set has_load, if_pending = resequencer.can_be_queried(this, [rule.loaded_at]), 'if(' ~ names.settled_run ~ ' is null' -%}
    {%- set load = resequencer.load_number(rule.loaded_at, types.get(rule.loaded_at)) if has_load else 'bigint(null)' -%}
    {%- set stored = resequencer.newest_verdict_run(this if names.last_run in types else none, names, {
        'least_clock_us': resequencer.microseconds_of_time(fixed_clock) if is_fixed_clock else by_lag,
        'pending_count': 'count_if(' ~ names.settled_run ~ ' is null)',
        'reopened_count': 'count_if(' ~ names.reason ~ " = 'reopened')",
        'highest_load': 'max(' ~ load ~ ')',
        'pending_loads': 'slice(sort_array(collect_set(' ~ if_pending ~ ', ' ~ load ~ ', null))), 1, 20)',
        'pending_up_to': 'max(' ~ if_pending ~ ', ' ~ load ~ ', null))',
        'has_pending_without_load': 'count_if(' ~ names.settled_run ~ ' is null and isnull(' ~ load ~ ')) > 0',
        'passed_us': 'max(' ~ if_pending ~ ' and ' ~ names.arrived_us ~ ' <= unix_micros(now()), ' ~ names.arrived_us ~ ', null))',
        'has_passed': 'count_if(' ~ names.reason ~ " = 'after_clock' and " ~ names.arrived_us ~ ' <= unix_micros(now())) > 0',
    }) -%}
    {%- do resequencer._check_continuation(stored, hashes, rule) if stored.run -%}
    {%- do return(stored) -%}
{%- endmacro %}

{% macro _check_stored_arguments(relation, rule, types) -%}
    {#- These arguments may change, and the query computes them over the stored rows, too. -#}
    {%- set plain = ([rule.loaded_at] + rule.tiebreak + rule.content_id) | map('trim', '`') -%}
    {%- for name in plain if resequencer.is_building() and not resequencer.stored_type(name, types) -%}
        {%- if modules.re.fullmatch('\\w+', name) and resequencer.stored_type(name, resequencer.known_columns(relation)) -%}
            {%- do exceptions.raise_compiler_error(
                'An argument names the column ' ~ name ~ ', which ' ~ model.name ~ ' has not stored yet.'
                ~ ' Fix: run it once with the earlier arguments, or with --full-refresh.'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_continuation(stored, hashes, rule) -%}
    {#- The definition is unknown if a user has deleted the rows that had it. -#}
    {%- for name in hashes.definition if stored.definition and hashes.definition[name] != stored.definition.get(name) -%}
        {%- do exceptions.raise_compiler_error(
            'The argument ' ~ name ~ ' of ' ~ model.name ~ ' has changed, which could contradict its stored verdicts.'
            ~ ' Fix: restore it, or run this model once with --full-refresh.'
        ) -%}
    {%- endfor -%}

    {#- A row that is read again is recognized by its load, so the stored rows need one under the new argument, too. -#}
    {%- if hashes.loaded_at_hash != stored.loaded_at_hash and resequencer.is_building() -%}
        {%- set argument = 'arrived_at' if rule.loaded_at == rule.arrived_at else 'loaded_at' -%}
        {%- set had_time = ' and ' ~ rule.prefix ~ '_arrived_us is not null' if argument == 'arrived_at' else '' -%}
        {%- if run_query('select 1 from ' ~ this ~ ' where (' ~ rule.loaded_at ~ ') is null' ~ had_time ~ ' limit 1').rows -%}
            {%- do exceptions.raise_compiler_error(
                'The argument ' ~ argument ~ ' of ' ~ model.name ~ ' has changed, and is null in stored rows.'
                ~ ' They would get a second verdict. Fix: restore it, or update those rows with the values that the input has.'
            ) -%}
        {%- endif -%}
    {%- endif -%}

    {%- if not rule.clock.follows_data and stored.least_clock_us is not none and stored.least_clock_us < stored.clock_us -%}
        {%- do exceptions.raise_compiler_error(
            'The argument as_of of ' ~ model.name ~ ' is ' ~ rule.given.as_of ~ ', but an earlier run had a later clock.'
            ~ ' Fix: give that time or a later one, because the clock never goes back.'
        ) -%}
    {%- elif stored.clock_us > (run_started_at.timestamp() + 3600) * 1000000 and rule.given.as_of in [none, 'now', 'newest'] -%}
        {%- do resequencer.warn_of_input(
            'An earlier as_of has set the clock into the future, and the clock never goes back. No timer ends until then.'
            ~ ' Fix: restore the table to its version before that run.'
        ) -%}
    {%- endif -%}
{%- endmacro %}
