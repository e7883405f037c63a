{% macro messagebox_run() -%}
    {#-
        This run of the MessageBox. It is computed once per invocation. Unit tests can override it.
          number                       the run number
          clock_us, previous_clock_us  its clock and the previous one (or none), in microseconds since 1970
          last                         the number of the newest batch, or none before the first
          arrivals_from, arrivals_to   the range with new arrivals: after `from` (none: no bound), up to `to` (none: there are none)
          inputs_from, inputs_to       the same for deliveries and actions
          arrivals_new, inputs_new     the positions after which this run is the first to read them
          waiting                      the intakes of messages that were ahead of the clock and are now due
          asks_again                   there are `reroute` or `backfill` actions, each of which starts a batch
          names_messages               there are outcomes that name a message by its uid
          names_instances              there are actions or outcomes that name an instance
          has_instance_events          there may be outcomes, actions, changed subscriptions, convoys or waiting instances
          has_unrouted                 some version of a subscription has `match: unrouted`
          properties                   the properties that any version of a subscription matches or correlates by
          is_idle                      there is nothing to route, and nothing was reported
          is_rebuild                   --full-refresh
          is_continued                 the previous run was interrupted between two batches
    -#}
    {%- do return(cached('messagebox', _plan_messagebox_run)) -%}
{%- endmacro %}

{% macro _plan_messagebox_run() -%}
    {#- Queries the lake for messagebox_run. -#}
    {%- do tune_spark_for_rows(0) -%}
    {%- set last = newest_messagebox_batch() -%}
    {%- set arrivals, inputs, versions = readable_relation('resequencer__arrivals'), readable_relation('resequencer__inputs'),
        readable_relation('resequencer__subscription_versions') -%}
    {%- set is_rebuild = is_full_refresh() and last is not none -%}
    {%- set seen = {} if is_rebuild or last is none else last -%}
    {%- set run = {
        'number': (last or {}).get('run', 0) + 1,
        'clock_us': run_clock({'clock_us': last.last_clock_us, 'arrivals_to': last.arrivals_to} if last else none),
        'previous_clock_us': (last or {}).get('last_clock_us'),
        'last': (last or {}).get('number'),
        'is_rebuild': is_rebuild,
        'is_continued': not is_rebuild and last is not none and not last.is_whole,
        'arrivals_from': seen.get('arrivals_to') if seen.get('is_whole', true) else seen.get('open_arrivals_from'),
        'inputs_from': seen.get('inputs_to') if seen.get('is_whole', true) else seen.get('open_inputs_from'),
        'arrivals_new': (last or {}).get('arrivals_to'),
        'inputs_new': (last or {}).get('inputs_to'),
        'arrivals_to': (last or {}).get('arrivals_to'),
        'inputs_to': (last or {}).get('inputs_to'),
        'waiting': [],
        'asks_again': false,
        'names_instances': false,
        'names_messages': false,
        'has_instance_events': false,
        'is_idle': false,
        'newest_count': none,
    } -%}
    {%- if not execute or (settings().arrivals_relation is none and arrivals is none) or is_never_built(settings().arrivals_relation) -%}
        {%- do return(run) -%}
    {%- endif -%}
    {%- set newest, reported = newest_arrival(arrivals, seen.get('arrivals_to')), newest_input(inputs, seen.get('inputs_to')) -%}
    {%- do run.update({
        'arrivals_to': ([newest.intake, run.arrivals_to] | reject('none') | list or [none]) | max,
        'inputs_to': ([reported.intake, run.inputs_to] | reject('none') | list or [none]) | max,
    }) -%}
    {%- do run.update({'newest_count': rows_at_cursor(run.arrivals_to)}) -%}
    {%- set due = 0 -%}
    {%- if last is not none and not is_rebuild -%}
        {%- set waiting = run_query(
            'select cast(intake as string), disposition from ' ~ messagebox_relation()
            ~ " where disposition in ('after_clock', 'input') and batch_group = " ~ last.number
            ~ ' and moment.us <= ' ~ run.clock_us ~ ' group by intake, disposition'
        ).rows -%}
        {%- for row in waiting if row[1] == 'after_clock' -%}{%- do run.waiting.append(row[0] | int) -%}{%- endfor -%}
        {%- set due = waiting | length -%}
        {%- do run.update({'has_instance_events': 'input' in waiting | map(attribute=1)}) -%}
    {%- endif -%}
    {%- if inputs is not none -%}
        {%- set asked = run_query(
            "select distinct explode(array(case when kind = 'action' then record.action when record.instance_uid is not null then 'named'"
            " else 'outcome' end, case when kind = 'delivery' and record.message_uid is not null then 'message' end)) from (select kind,"
            " record, intake from "
            ~ inputs
            ~ ' union all select kind, input, null from '
            ~ (
                messagebox_relation() if last is not none
                else "(select '' as kind, cast(null as " ~ row_type('box_input') ~ ") as input, '' as disposition, 0 as batch_group) as box"
            )
            ~ " where disposition = 'input' and batch_group = " ~ (last or {}).get('number', 0)
            ~ ') where intake is null or intake > ' ~ (run.inputs_from or 0)
        ).columns[0].values() -%}
        {%- do run.update({
            'has_instance_events': run.has_instance_events or asked | length > 0,
            'names_messages': 'message' in asked,
            'asks_again': 'reroute' in asked or 'backfill' in asked,
            'names_instances': asked
                | reject('in', [none, 'outcome', 'message', 'reroute', 'backfill', 'enlist', 'start', 'stop', 'unenlist']) | list
                | length > 0,
        }) -%}
    {%- endif -%}
    {%- set changes, correlating, unrouted, properties = run_query(
        'select count_if(valid_from_run > ' ~ (last or {}).get('run', 0) ~ '),'
        ~ " count_if(parsed.kind = 'instance' or size(parsed.correlate) > 0), count_if(parsed.is_unrouted),"
        ~ ' to_json(array_union(flatten(collect_set(flatten(parsed.groups).property)), flatten(collect_set(parsed.correlate))))'
        ~ ' from (select *, from_json(definition, ' ~ sql_text(row_type('box_definition')) ~ ') as parsed from ' ~ versions ~ ')'
    ).rows[0] if versions is not none else (0, 0, 0, 'null') -%}
    {%- do run.update({
        'has_unrouted': unrouted > 0,
        'properties': fromjson(properties),
        'has_instance_events': run.has_instance_events or correlating > 0 or is_rebuild or run.is_continued
            or (changes > 0 and last is not none),
        'is_idle': last is not none and not is_rebuild and not run.is_continued and newest.intake is none and reported.intake is none
            and due == 0 and changes == 0,
    }) -%}
    {%- if run.is_idle -%}
        {%- do log('resequencer: nothing new to route (batch ' ~ last.number ~ ' of the MessageBox is still the newest)', info=true) -%}
    {%- else -%}
        {%- do tune_spark_for_rows(newest['count'] + reported['count']) -%}
    {%- endif -%}
    {%- do return(run) -%}
{%- endmacro %}

{% macro rows_at_cursor(position) -%}
    {#- How many rows a table has at a cursor position. None for files, whose positions are unique. -#}
    {%- set checked = settings() -%}
    {%- if checked.arrivals_relation is none or position is none -%}{%- do return(none) -%}{%- endif -%}
    {%- do return(run_query(
        'select cast(count(*) as string) from ' ~ checked.arrivals_relation ~ ' where ' ~ comparable_cursor() ~ ' = '
        ~ cursor_literal(position)
    ).rows[0][0] | int) -%}
{%- endmacro %}

{% macro write_remaining_batches() -%}
    {#-
        Runs the remaining batches after one that stopped before a `reroute` or `backfill`. Each uses the same statement and is its own
        commit. After a crash, the next run does the rest.
    -#}
    {%- if execute and messagebox_run().asks_again and not messagebox_run().is_idle -%}
        {%- set write = planned_write() -%}
        {%- for number in range(write.number + 1, write.number + 10000) -%}
            {%- if newest_messagebox_batch().is_whole -%}{%- do return('') -%}{%- endif -%}
            {%- do insert_batch(store_steps(number), dict(write, number=number)) -%}
            {%- do drop_steps() -%}
        {%- endfor -%}
    {%- endif -%}
{%- endmacro %}

{% macro write_task_count() -%}
    {#-
        The maximum number of tasks that write a MessageBox batch: one per 100,000 new messages and reports, and at least one per core,
        because carried and rerouted rows are not counted. Without a limit, each kind of row would get its own tasks, and each task reads
        the whole plan.
    -#}
    {%- set cores = run_query(
        'select max(task) + 1 from (select spark_partition_id() as task from range(10000))'
    ).rows[0][0] | int if execute else 1 -%}
    {{- [run_cache().get('row_count', 0) // 100000 + 1, cores] | max -}}
{%- endmacro %}

{% macro replays_outcomes() -%}
    {#- Whether this run may meet outcomes that earlier runs have judged by the same subscriptions. -#}
    {%- set run = messagebox_run() -%}
    {%- do return(has_inputs() and (run.is_rebuild or run.is_continued) and settings().route_by != 'newest') -%}
{%- endmacro %}

{% macro keeps_message_ids() -%}
    {#- Whether references store their message's id. They do if outcomes can name it, or if it identifies the message. -#}
    {%- do return(has_inputs() or settings().message_identity is not none) -%}
{%- endmacro %}
