{% macro explain_message(model, sequence=none, number=none, sort_key=none) -%}
    {#- An operation. It prints each stored copy of one number or key, with the row that has blocked or overtaken it. -#}
    {%- set named = resequencer.named_model(model) -%}
    {%- set given, names = named.arguments, resequencer.verdict_names(named.arguments.prefix, is_sorted=true) -%}
    {%- set rule = resequencer.ordering_rule(named.table, **given) -%}
    {%- do rule.update(arrived_at=resequencer.stored_arrival(rule.arrived_at, resequencer.types_of_columns(named.table))) -%}
    {%- do rule.update(types={}, text_parts=resequencer.newest_verdict_run(named.table, names).text_parts) -%}
    {%- set key = sort_key if number is none else number -%}
    {%- set values = key if key is sequence and key is not string else [key] -%}
    {%- do resequencer.check_argument(
        key is not none and values | length == rule.key_parts | length, 'sort_key' if rule.is_sorted else 'number', key,
        'a list with one value for each of: ' ~ rule.key_parts | join(', ') if rule.key_parts[1:] else 'that of the message'
    ) -%}

    {%- set of_sequence = resequencer.rows_with_values(rule.sequence, 'sequence', sequence) -%}
    {%- set copies = resequencer.first_row(resequencer._copies_with_causes(named.table, rule, names, of_sequence, values)).copies -%}
    {%- set shown = sequence | join(', ') if sequence is sequence and sequence is not string else sequence -%}
    {%- set subject = ('key ' if rule.is_sorted else 'number ') ~ values | join(', ') ~ (' of ' ~ shown if rule.sequence else '') -%}
    {%- if not copies -%}
        {%- do exceptions.raise_compiler_error(resequencer.printable(
            model ~ ' has no row with ' ~ subject ~ '. It has not arrived, or no run has read it yet. Otherwise check the values.'
        )) -%}
    {%- endif -%}

    {%- set lines = [] -%}
    {%- for copy in copies -%}
        {%- set verdict = {'bypass': 'bypassed', 'failure': 'a failure'}.get(copy.verdict, copy.verdict) -%}
        {%- do lines.append(subject[0] | upper ~ subject[1:] ~ ' is ' ~ verdict ~ (': ' ~ copy.reason if copy.reason else '') ~ '.') -%}
        {%- for sentence in resequencer._times_of(copy) + resequencer._cause_of(copy, rule) -%}
            {%- do lines.append('  ' ~ sentence) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- for line in lines -%}{%- do print(resequencer.printable(line)) -%}{%- endfor -%}
{%- endmacro %}

{% macro _copies_with_causes(table, rule, names, of_sequence, values) -%}
    {%- set texts, given = [], [] -%}
    {%- for value in values -%}
        {%- do texts.append(resequencer.sql_text(value)) -%}
        {%- do given.append('nvl(string(' ~ rule.key_parts[loop.index0] ~ "), '')") -%}
    {%- endfor -%}
    {%- set key = '(' ~ resequencer.key_of_parts(texts) ~ ')' -%}
    {%- set shown = 'struct(other.starts_us, other.arrived_us, other.number, other.shown, other.settled_us)' -%}
    with _rows as (

        -- The rows of the sequence.
        select
            {{ resequencer.stored_row_key(table, names) }} as row_key,
            {{ resequencer.order_of(rule, rule.number, first_whole=names.number) }} as number,
            string({{ names.sort_key if rule.is_sorted else names.number }}) as shown,
            array({{ given | join(', ') }}) as given,
            {{ resequencer.failed_value(rule, names.reason) }} as failed_value,
            {{ names.verdict }} as verdict,
            {{ names.reason }} as reason,
            {{ names.arrived_us }} as arrived_us,
            {{ resequencer.stored_timer_start(names, rule.is_sorted and {'sql': rule.key_parts[0], 'type': none}, rule.is_planned) }}
                as starts_us,
            {{ resequencer.microseconds_of_time(rule.arrived_at) }} as own_us,
            unix_micros({{ names.settled_at }}) as settled_us,
            {{ names.release_position }} as position,
            {{ names.settled_run }} as settled_run,
            {{ names.start }} as start,
            {{ names.last_run }} as last_run
        from {{ table }}
        where {{ of_sequence }}

    ),

    _copies as (

        select * from _rows
        where number = {{ resequencer.order_of(rule, key) }} {{- " and verdict <> 'failure'" if rule.is_sorted }}
            or given = array({{ texts | join(', ') }})
        order by arrived_us, {{ resequencer.is_copy('reason') }}, row_key
        limit 20

    ),

    _causes as (

        select
            own.row_key,
            min(if(other.number > own.number and other.verdict = 'released', {{ shown }}, null)) as overtaken_by,
            min(if(other.number >= own.number and {{ resequencer.is_held('other.reason') }}, {{ shown }}, null)) as timer_of,
            max(if(other.position < own.position and other.arrived_us = own.settled_us, {{ shown }}, null)) as freed_by,
            -- The highest number that had been released when this row arrived, or that has been released now.
            max(if(other.number < own.number and other.verdict = 'released'
                and (own.verdict = 'pending' or other.settled_us <= own.arrived_us), other.number, null)) as released_before
        from _copies as own
        cross join _rows as other
        group by own.row_key

    )

    select sort_array(collect_list(struct(
        arrived_us, {{ resequencer.is_copy('reason') }} as is_copy, verdict, reason, own_us, settled_us, position, settled_run,
        failed_value, starts_us,
        bigint(substring_index(row_key, '-', 1)) as landed_run, overtaken_by, timer_of, freed_by,
        {{ 'start' if rule.is_sorted else 'coalesce(try_add(released_before, 1), start)' }} as missing,
        {{ resequencer.stored_bake_us('last_run') }} as bake_us
    ))) as copies
    from _copies
    inner join _causes using (row_key)
{%- endmacro %}

{% macro _times_of(copy) -%}
    {%- set own_us = ([copy.arrived_us, copy.own_us] | reject('none') | sort + [none]) | first -%}
    {%- set sentences = ['It arrived at ' ~ resequencer.shown_time(own_us) ~ ', and run ' ~ copy.landed_run ~ ' read it.'] -%}
    {%- if copy.arrived_us is none -%}
        {%- do return(['Run ' ~ copy.landed_run ~ ' read it.']) -%}
    {%- elif own_us != copy.arrived_us -%}
        {%- do sentences.append("It counts from the previous run's clock, " ~ resequencer.shown_time(copy.arrived_us) ~ '.') -%}
    {%- endif -%}
    {%- do sentences.append(
        'Run ' ~ copy.settled_run ~ ' released it at ' ~ resequencer.shown_time(copy.settled_us) ~ ', in position ' ~ copy.position ~ '.'
    ) if copy.verdict == 'released' -%}
    {%- do return(sentences) -%}
{%- endmacro %}

{% macro _cause_of(copy, rule) -%}
    {%- set noun = 'key' if rule.is_sorted else 'number' -%}
    {%- if copy.verdict == 'failure' or copy.reason in ['edited', 'awaiting_confirmation'] -%}
        {%- do return([resequencer.cause_of_failure(copy.reason, copy.failed_value, rule)]) -%}
    {%- elif copy.reason == 'late' and copy.overtaken_by -%}
        {%- set other = copy.overtaken_by -%}
        {%- do return([
            'It was overtaken by ' ~ noun ~ ' ' ~ other.shown ~ ', which arrived at ' ~ resequencer.shown_time(other.arrived_us)
            ~ ' and was released at ' ~ resequencer.shown_time(other.settled_us) ~ '.',
            'A bake time above {:.15g} seconds would have waited for it.'.format((copy.arrived_us - other.starts_us) / 1000000),
        ]) -%}
    {%- elif copy.reason in ['waiting_for_predecessor', 'baking'] -%}
        {%- set blocked = [] if copy.reason == 'baking' else ['It waits for number ' ~ copy.missing ~ '.'] -%}
        {%- do blocked.append('Its key lies after its arrival, so its own timer starts only then.') if copy.starts_us > copy.arrived_us -%}
        {%- if copy.bake_us is none -%}{%- do return(blocked + ['Without a bake time, it waits forever.']) -%}{%- endif -%}
        {%- do return(blocked + [
            'It is due at ' ~ resequencer.shown_time(copy.timer_of.starts_us + copy.bake_us) ~ ' at the latest, when '
            ~ noun ~ ' ' ~ copy.timer_of.shown ~ ' has waited for the stored bake time of {:.15g} seconds.'.format(copy.bake_us / 1000000)
        ]) -%}
    {%- elif copy.verdict == 'released' and copy.settled_us > copy.arrived_us -%}
        {%- set blocked = [] if rule.is_sorted or copy.missing is none else ['It waited for number ' ~ copy.missing ~ '.'] -%}
        {%- set is_freed = copy.freed_by and not rule.is_sorted -%}
        {%- do return(blocked + [
            'The arrival of number ' ~ copy.freed_by.shown ~ ' ended its wait.' if is_freed else 'The bake time ended its wait.'
        ]) -%}
    {%- endif -%}
    {%- do return({
        'duplicate': ['An earlier row has the same ' ~ ('message_id' if rule.is_sorted else 'number') ~ '.'],
        'conflicting_duplicate': ['An earlier row has the same key and message_id, but other contents.'] if rule.is_sorted else [
            'An earlier row has the same number, but ' ~ ('another message_id' if rule.content_id else 'other contents')
            ~ '. The counter may have restarted.'
        ],
        'after_clock': ['The clock has not reached its arrival yet.'],
        'replaced': ['The input has corrected it under a new load, before it was released.'],
        'reopened': ['The next run judges it again.'],
        'before_start': ['The sequence starts at a higher number.'],
        'after_last': ['Another row has announced a lower last number.'],
    }.get(copy.reason, [])) -%}
{%- endmacro %}
