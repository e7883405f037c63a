{% macro current_batch() -%}
    {#-
        The batch of this run. It is computed once per invocation. Unit tests can override it.
          number                      the batch number; a rebuild continues the numbering
          clock_us                    its clock, in microseconds since 1970
          previous                    the batch whose carried rows it reads, or none (first run, rebuild)
          previous_clock_us           the clock of the previous run, or none
          arrivals_from, arrivals_to  the arrivals that it reads: after `from` (none: no bound), up to `to`
                                      (none: there are none)
          inputs_from, inputs_to      the same for deliveries and actions
          begins_anew                 this batch or an earlier one has reset a sequence
          is_idle                     nothing is new or due, and the order groups are unchanged, so nothing is decided
          is_rebuild                  --full-refresh
          has_closed                  closed sequences exist
          arrivals_proof              see survey_table
          looks_back                  rows of a table were found at or below the cursor
                                      (find_late_rows adds further fields)
    -#}
    {%- set known = cached('batch', _batch_with_context) -%}
    {%- do context.update(known.context) -%}
    {%- do return(known.batch) -%}
{%- endmacro %}

{% macro _batch_with_context() -%}
    {#- The batch, with the entries that its planning has left in this model's context. Other models need them too. -#}
    {%- set batch = _plan_batch() if settings().batch is none or not execute else _recorded_batch(settings().batch) -%}
    {%- set known = {'batch': batch, 'context': {}} -%}
    {%- for name in ['_resequencer_actions', '_resequencer_bake_times', '_resequencer_bake_periods'] -%}
        {%- do known.context.update({name: context.get(name, {})}) -%}
    {%- endfor -%}
    {%- do return(known) -%}
{%- endmacro %}

{% macro _plan_batch() -%}
    {#- Queries the lake for the batch of this run (current_batch). -#}
    {%- do tune_spark_for_rows(0) -%}
    {%- set ledger = model_relation('resequencer__ledger') -%}
    {%- set arrivals = readable_relation('resequencer__arrivals') -%}
    {%- set inputs = readable_relation('resequencer__inputs') -%}
    {%- set last = previous_batch(ledger) or {} -%}

    {%- do choose_bake_times(ledger, last) -%}
    {%- set batch = _empty_batch_after(last) -%}
    {%- do context.update({'_resequencer_bake_periods': bake_periods(ledger, batch)}) -%}

    {#- Nothing has landed yet, or the project is only being compiled, for example for its documentation. -#}
    {%- set table = settings().arrivals_relation -%}
    {%- if not execute or (table is none and arrivals is none) or is_never_built(table) -%}
        {%- do return(batch) -%}
    {%- endif -%}

    {%- if table is not none -%}
        {%- do warn_of_rows_without_cursor(table, settings().arrivals_cursor, table_fields(table)) -%}
    {%- endif -%}
    {%- set new = _extend_batch_to_new_rows(batch, last, arrivals, inputs) -%}
    {%- do _note_batch_actions(inputs, batch) if inputs is not none -%}

    {%- do batch.update({'is_idle': _is_idle_batch(batch, last, new, ledger)}) -%}
    {%- if batch.is_idle -%}
        {%- set is_run = flags.WHICH in ['run', 'build'] and not is_empty_run() -%}
        {%- do log('resequencer: nothing new and nothing due (batch ' ~ batch.previous ~ ' is still the newest)', info=is_run) -%}
        {%- for note in [is_run and note_on_quiet_clock(ledger, batch.previous)] if note -%}
            {%- do log('resequencer: ' ~ note, info=true) -%}
        {%- endfor -%}
    {%- else -%}
        {%- set carried = carried_count(ledger, batch.previous) -%}
        {%- do batch.update({'has_closed': carried.closed > 0}) -%}
        {%- do _log_size_and_tune_spark(batch, new, carried) -%}
    {%- endif -%}
    {%- do return(batch) -%}
{%- endmacro %}

{% macro _empty_batch_after(last) -%}
    {#- The batch that follows `last`, with its clock. Its ranges of arrivals and inputs are still empty. -#}
    {%- set is_rebuild = is_full_refresh() and last | length > 0 -%}
    {%- set batch = {
        'number': last.get('number', 0) + 1,
        'clock_us': none,
        'previous': none if is_rebuild else last.get('number'),
        'previous_clock_us': last.get('clock_us'),
        'arrivals_from': last.get('arrivals_to'),
        'arrivals_to': last.get('arrivals_to'),
        'inputs_from': last.get('inputs_to'),
        'inputs_to': last.get('inputs_to'),
        'begins_anew': last.get('begins_anew', false),
        'is_idle': false,
        'is_rebuild': is_rebuild,
        'has_closed': false,
        'looks_back': false,
    } -%}

    {#- With subscriptions, the batch takes the routed messages and the clock of their routing. -#}
    {%- do batch.update(_routed_range(last, is_rebuild) if has_subscriptions() else {'clock_us': run_clock(last)}) -%}
    {%- do return(batch) -%}
{%- endmacro %}

{% macro _extend_batch_to_new_rows(batch, last, arrivals, inputs) -%}
    {#- Extends the ranges of `batch`. Returns {arrivals, inputs}, each in the form of newest_arrival. -#}
    {#- A rebuild reads all earlier arrivals again, so they count towards its size. -#}
    {%- set seen = {} if batch.is_rebuild else last -%}
    {#- With subscriptions, the MessageBox checks the table's old rows. -#}
    {%- set looks_back = settings().arrivals_relation is not none and not has_subscriptions() -%}
    {%- set after = seen.get('arrivals_to') -%}
    {%- set new = {
        'arrivals': survey_arrivals(after, seen.get('arrivals_proof')) if looks_back else newest_arrival(arrivals, after),
        'inputs': newest_input(inputs, seen.get('inputs_to')),
    } -%}

    {%- do batch.update({
        'arrivals_to': ([new.arrivals.intake, batch.arrivals_to] | reject('none') | list or [none]) | max,
        'inputs_to': ([new.inputs.intake, batch.inputs_to] | reject('none') | list or [none]) | max,
    }) -%}
    {%- do batch.update(find_late_rows(batch, new.arrivals) if looks_back else {'found': 0}) -%}
    {%- if batch.get('newest_found_us') and batch.newest_found_us > batch.clock_us and clock_choice() == 'newest' -%}
        {%- do batch.update(clock_us=batch.newest_found_us) -%}
        {%- do context.update({'_resequencer_bake_periods': bake_periods(model_relation('resequencer__ledger'), batch)}) -%}
    {%- endif -%}
    {%- do return(new) -%}
{%- endmacro %}

{% macro _is_idle_batch(batch, last, new, ledger) -%}
    {#- Whether the order groups are unchanged, nothing is new, and nothing is due. -#}
    {%- set groups, groups_before = fromjson(order_groups() | tojson), last.get('order_groups', {}) -%}
    {%- for group in groups.values() | list + groups_before.values() | list -%}
        {#- These fields only determine the bake time of the next batch. They change no verdict. -#}
        {%- do group.pop('batches_below', none) -%}
        {%- do group.pop('is_advised', none) -%}
    {%- endfor -%}

    {%- set has_new_rows = new.arrivals.intake is not none or new.inputs.intake is not none
        or batch.looks_back or batch.get('entered') -%}
    {%- if batch.previous is none or has_new_rows or groups != groups_before -%}
        {%- do return(false) -%}
    {%- endif -%}

    {%- set first_due -%}
        select 1
        from ({{ due_times(ledger, last) }})
        where us <= {{ batch.clock_us }}
        limit 1
    {%- endset -%}
    {%- do return(run_query(first_due).rows | length == 0 and not has_backlog(ledger, batch.previous)) -%}
{%- endmacro %}

{% macro _log_size_and_tune_spark(batch, new, carried) -%}
    {%- set arrival_count = new.arrivals['count'] + batch.found -%}
    {%- set entry_count = batch.get('entered', 0) -%}
    {%- set input_count = new.inputs['count'] -%}

    {%- set text = '{:,} arrivals and {:,} deliveries and actions to decide, with {:,} rows carried' -%}
    {%- do log_progress(text.format(arrival_count + entry_count, input_count, carried.open)) -%}
    {%- do tune_spark_for_rows([arrival_count, entry_count] | max + input_count + carried.open + carried.closed) -%}
{%- endmacro %}

{% macro _recorded_batch(number) -%}
    {#-
        An earlier batch (resequencer__batch), so that the steps can show what they computed then. This needs the
        carried rows of the batch before it (resequencer__tidy_every), unless it is a rebuild, which reads none. Raises
        an error if the batch cannot be shown.
    -#}
    {%- set batches = _batch_row_and_previous(number) -%}
    {%- set own = batches[0] -%}
    {%- set is_carried = number == 1 or (batches | length > 1 and batches[1].batch_group == number - 1) -%}
    {%- do _check_batch_can_be_shown(number, is_carried, has_previous=batches | length > 1) -%}
    {%- set has_finds = has_recorded_late_rows(ledger_relation()) -%}

    {#- Use the bake times of that batch. -#}
    {%- set bake_times = dict(fromjson(own.order_groups).items() | selectattr('1.auto')) -%}
    {%- do context.update({'_resequencer_bake_times': bake_times}) -%}

    {%- set batch = {
        'number': number,
        'clock_us': own.clock_us,
        'previous': number - 1 if number > 1 and is_carried else none,
        'previous_clock_us': own.previous_clock_us,
        'arrivals_from': own.get('arrivals_from'),
        'arrivals_to': own.get('arrivals_to'),
        'inputs_from': own.get('inputs_from'),
        'inputs_to': own.get('inputs_to'),
        'routed_from': own.get('routed_from'),
        'routed_to': own.get('routed_to'),
        'entered_from': 1,
        'begins_anew': own.get('begins_anew', false),
        'is_idle': false,
        'is_rebuild': not is_carried,
        'has_closed': true,
        'looks_back': has_finds,
        'has_finds': has_finds,
        'lowest': 1,
        'highest': 0,
        'since': 0,
    } -%}
    {%- do context.update({'_resequencer_bake_periods': bake_periods(ledger_relation(), batch)}) -%}
    {%- do return(batch) -%}
{%- endmacro %}

{% macro _batch_row_and_previous(number) -%}
    {#-
        The ledger's row of the batch `number`, and then that of the batch before it, if there is one. Each has the
        fields of the column `batch`, and clock_us, previous_clock_us and batch_group.
    -#}
    {%- set query -%}
        select
            to_json(batch),
            cast(unix_micros(batch.clock) as string),
            cast(unix_micros(batch.previous_clock) as string),
            cast(batch_group as string)
        from {{ ledger_relation() }}
        where disposition = 'batch' and batch.number in ({{ number }}, {{ number - 1 }})
        order by batch.number desc
    {%- endset -%}

    {%- set batches = [] -%}
    {%- for fields, clock_us, previous_clock_us, batch_group in run_query(query).rows -%}
        {%- do batches.append(dict(
            fromjson(fields),
            clock_us=clock_us | int,
            previous_clock_us=fromjson(previous_clock_us or 'null'),
            batch_group=batch_group | int
        )) -%}
    {%- endfor -%}

    {%- if not batches or batches[0].number != number -%}
        {%- do setting_error(
            'resequencer__batch',
            'is ' ~ number ~ ', and there is no such batch',
            'use a batch_id from one of the outlets'
        ) -%}
    {%- endif -%}
    {%- do return(batches) -%}
{%- endmacro %}

{% macro _check_batch_can_be_shown(number, is_carried, has_previous) -%}
    {#-
        Stops the run if the carried rows that a batch has read are gone. A rebuild reads no carried rows, although the
        previous batch keeps its batch row. No verdict has an older number than a rebuild.
    -#}
    {%- set verdicts = ledger_dispositions().kept | reject('in', ['batch', 'found', 'missed']) | list -%}
    {%- set query -%}
        select cast(min(batch_id) as string)
        from {{ ledger_relation() }}
        where disposition in {{ sql_texts(verdicts) }}
    {%- endset -%}
    {%- set rebuild = run_query(query).rows[0][0] | int -%}

    {%- if not is_carried and rebuild > number -%}
        {%- do setting_error(
            'resequencer__batch',
            'is ' ~ number ~ ', and batch ' ~ rebuild ~ ' has rebuilt the ledger since then (--full-refresh)',
            'use that batch or a newer one'
        ) -%}
    {%- elif not is_carried and (rebuild != number or not has_previous) -%}
        {%- do setting_error(
            'resequencer__batch',
            'is ' ~ number ~ ', but the carried rows of the previous batch have been cleaned up',
            'use a newer batch, or raise resequencer__tidy_every to keep more batches'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro newest_arrival(arrivals, after) -%}
    {#- The arrivals after `after`: {intake: the highest position, or none; count: the number of messages}. -#}
    {%- set checked = settings() -%}
    {%- if checked.arrivals_relation is none -%}
        {%- set query -%}
            select cast(max(intake) as string), cast(count_if(kind = 'record') as string)
            from {{ arrivals }}
            {%- if after is not none %}
            where intake > {{ after }}
            {%- endif %}
        {%- endset -%}
    {%- else -%}
        {%- set cursor, fields = checked.arrivals_cursor, record_fields() -%}
        {%- set query -%}
            select cast(max({{ cursor_as_bigint(cursor, fields) }}) as string), cast(count(*) as string)
            from {{ checked.arrivals_relation }}
            where
                not ({{ lacks_cursor(cursor, fields) }})
                {%- if after is not none %}
                and {{ comparable_cursor() }} > {{ cursor_literal(after) }}
                {%- endif %}
        {%- endset -%}
    {%- endif -%}

    {%- set newest = run_query(query).rows[0] -%}
    {%- do return({'intake': newest[0] | int if newest[0] is not none else none, 'count': newest[1] | int}) -%}
{%- endmacro %}

{% macro newest_input(inputs, after) -%}
    {#-
        The deliveries and actions after `after`, in the form of newest_arrival. It also works before their table
        exists.
    -#}
    {%- if inputs is none -%}
        {%- do return({'intake': none, 'count': 0}) -%}
    {%- endif -%}

    {%- set query -%}
        select cast(max(intake) as string), cast(count_if(kind <> 'file') as string)
        from {{ inputs }}
        {%- if after is not none %}
        where intake > {{ after }}
        {%- endif %}
    {%- endset -%}

    {%- set newest = run_query(query).rows[0] -%}
    {%- do return({'intake': newest[0] | int if newest[0] is not none else none, 'count': newest[1] | int}) -%}
{%- endmacro %}

{% macro _routed_range(last, is_rebuild) -%}
    {#-
        The part of the MessageBox that a ledger batch reads (resequencer__subscriptions). The batch uses the clock of
        the MessageBox.
          clock_us                the clock of the last MessageBox run
          routed_from, routed_to  the MessageBox batches: after `from`, up to `to`
          entered                 how many messages entered ordered subscriptions in these batches
          entered_from            their lowest position, or none
    -#}
    {%- set newest = newest_messagebox_batch() if execute else none -%}
    {%- if newest is none -%}
        {%- do return({
            'clock_us': last.get('clock_us', 0),
            'routed_from': none,
            'routed_to': none,
            'entered': 0,
            'entered_from': none,
        }) -%}
    {%- endif -%}

    {%- set box = readable_relation('resequencer__messagebox') -%}
    {%- set after = none if is_rebuild else last.get('routed_to') -%}
    {%- do check_rebuilt_together(box, after) -%}

    {%- set query -%}
        select cast(count(*) as string), cast(min(intake) as string)
        from {{ box }}
        where
            {{ is_queue_entry() }}
            {%- if after is not none %}
            and batch_group > {{ after }} and batch_id > {{ after }}
            {%- endif %}
    {%- endset -%}

    {%- set entry_count, lowest_intake = run_query(query).rows[0] -%}
    {%- do return({
        'clock_us': newest.last_clock_us,
        'routed_from': after,
        'routed_to': newest.number,
        'entered': entry_count | int,
        'entered_from': lowest_intake | int if lowest_intake is not none else none,
    }) -%}
{%- endmacro %}

{% macro _note_batch_actions(inputs, batch) -%}
    {#-
        Looks up which kinds of actions a batch has, for has_action and the batch's begins_anew. The ledger is compiled
        without the steps of the other kinds: planning them would take most of a run's time, and a resend reads history.
    -#}
    {%- set query -%}
        select distinct record.action
        from {{ inputs }}
        where
            kind = 'action'
            and intake <= {{ batch.inputs_to or 0 }}
            and intake > {{ 0 if batch.is_rebuild else batch.inputs_from or 0 }}
        union
        select case disposition when 'fill' then 'skip' else input.action end
        from {{ ledger_relation() }}
        where
            disposition in ('fill', 'input')
            and (disposition = 'fill' or reason = 'action')
            and batch_group = {{ batch.previous or 0 }}
    {%- endset -%}

    {%- set actions = run_query(query).columns[0].values() -%}
    {%- do batch.update({'begins_anew': batch.begins_anew or 'reset' in actions}) -%}
    {%- do context.update({'_resequencer_actions': {
        'any': actions | length > 0,
        'fills': 'skip' in actions or 'gap_fill' in actions,
        'resend': 'resend' in actions,
        'drop': 'drop' in actions,
        'reset': batch.begins_anew,
    }}) -%}
{%- endmacro %}

{% macro has_action(action) -%}
    {#-
        Whether this batch may have an action (resend, drop, fills: a skip or gap_fill). A reset of an earlier batch
        counts, too.
    -#}
    {%- set is_possible = settings().actions is not none and has_mode('delivers') -%}
    {%- if is_possible -%}{%- do current_batch() -%}{%- endif -%}
    {%- do return(is_possible and context.get('_resequencer_actions', {}).get(action, true)) -%}
{%- endmacro %}

{% macro may_have_actions() -%}
    {#- Whether this batch may have an operator action, or a number that one has filled. Most batches have neither. -#}
    {%- if not execute or model.resource_type == 'unit_test' -%}{%- do return(true) -%}{%- endif -%}
    {%- do current_batch() -%}
    {%- do return(context.get('_resequencer_actions', {}).get('any', true)) -%}
{%- endmacro %}
