{% macro ledger_from_format_1(ledger, last) -%}
{#-
    Every row of a format 1 ledger in today's columns, as a query. Verdicts, times, positions and batch ids stay. What differs:

    - Ties are broken by the ingest, which format 1 did not store. It is part of `intake` where files land.
    - Time keys were whole microseconds in sequence_number. They are exact values in key_value now, and the views derive the number.
    - A failed delivery that stops a sequence was stored in the sequence's state. It is a row of its own now (`course`).
    - A message could have several attempts in flight. Now the newest is, and the others are attempts without an outcome.
-#}
{%- set groups = [] -%}
{%- for name, group in last.order_groups.items() -%}
    {%- do groups.append('(' ~ [
        sql_text(name), (group.key_type == 'time' and not group.is_ranked) | tojson, group.is_descending | tojson,
        (group.expire_us is not none) | tojson, group.step ~ 'L',
    ] | join(', ') ~ ')') -%}
{%- endfor -%}
{#- The rows of a table that is read in place have no ingest. The value 0 sorts them before every later arrival. -#}
{%- set ingest_of = 'shiftright({}, 24)' if last.arrivals_by == 'landing' else '0L * {}' -%}
with order_groups (order_group, has_time_keys, is_descending, expires, step) as (

    values {{ groups | join(', ') }}

),

old as (

    -- is_carried: the next batch reads the row. mirrored: the number in the form that states store. Format 1 encoded the order of a fill
    -- action in `intake`.
    select
        ledger.*,
        order_groups.* except (order_group),
        ledger.batch_group = {{ last.number }} and ledger.disposition in {{ sql_texts(ledger_dispositions().carried) }} as is_carried,
        case
            when ledger.disposition = 'fill'
                then {{ _action_moment('unix_micros(ledger.effective_arrived_at)', 'ledger.intake', 'ledger.place') }}
            when ledger.disposition in ('released', 'bypass', 'failure', 'nohit', 'pending', 'left', 'claim') and not ledger.is_stand_in
                then named_struct(
                    'us', unix_micros(ledger.effective_arrived_at),
                    'ingest', {{ ingest_of.format('coalesce(ledger.intake, 0L)') }},
                    'arrived_us', unix_micros(if(ledger.disposition in ('left', 'claim'), ledger.effective_arrived_at, ledger.arrived_at)),
                    'intake', coalesce(ledger.intake, 0L),
                    'place', coalesce(ledger.place, 0L)
                )
        end as came_at,
        {{ public_number('ledger.sequence_number', 'order_groups.') }} as mirrored,
        try_element_at(filter(ledger.head.gate.ends, one -> one.epoch = ledger.epoch), 1) as ended,
        case
            when order_groups.has_time_keys and ledger.attempt is null then cast(ledger.sequence_number as decimal(20, 0)) + cast(
                concat('0.', regexp_extract(coalesce(ledger.sort_key, ''), '[.,][0-9]{6}([0-9]{1,3})'), '0') as decimal(3, 3)
            )
        end as time_key
    from {{ ledger }} as ledger
    left join order_groups on ledger.order_group = order_groups.order_group

),

time_keys as (

    -- One row per microsecond in the time keys of a sequence, with the exact key that comes last in it.
    select
        order_group,
        sequence_id,
        mirrored,
        case when is_descending then min(time_key) else max(time_key) end as time_key
    from old
    where time_key is not null and (disposition = 'released' or (disposition = 'pending' and is_carried))
    group by order_group, sequence_id, mirrored, is_descending

),

suspensions as (

    -- One row per sequence that a gap suspends, with the number that was above the gap at that time.
    select
        heads.order_group,
        heads.sequence_id,
        min(held.mirrored) as suspended_by
    from old as heads
    inner join old as held
        on heads.order_group = held.order_group and heads.sequence_id = held.sequence_id
        and held.mirrored > heads.head.suspended_at and held.came_at.us <= heads.head.suspends_us
    where heads.is_carried and heads.disposition = 'head' and held.is_carried and held.disposition = 'pending'
    group by heads.order_group, heads.sequence_id

),

states as (

    -- One row per epoch of a sequence, with its newest state.
    select
        order_group,
        sequence_id,
        epoch,
        max_by(head.gate, batch_id) as gate,
        max_by(ended, batch_id) as ended
    from old
    where head.gate is not null and (disposition = 'closed' or is_carried)
    group by order_group, sequence_id, epoch

),

stops as (

    -- One row per failed delivery that stops its sequence.
    select
        states.order_group,
        states.sequence_id,
        stop.intake,
        stop.place,
        stop
    from states
    lateral view explode(filter(states.gate.stops, one -> one.epoch = states.epoch)) stops as stop

),

deliveries as (

    -- One row per message that was sent, with its delivery history.
    select
        order_group,
        intake,
        place,
        max(release_position) as release_position,
        max(sequence_id) as sequence_id,
        max(expires) as expires,
        max_by(attempt, case when disposition = 'flight' then attempt.attempt end) as flight,
        max(disposition = 'dead_letter') as is_dead,
        min(case when attempt.outcome = 'delivered' or disposition = 'dead_letter' then attempt.at_us end) as settled_us,
        collect_set(case when disposition = 'attempt' then {{ report_fingerprint('attempt.input') }} end) as counted
    from old
    where disposition in ('released', 'attempt', 'dead_letter') or (disposition = 'flight' and is_carried)
    group by order_group, intake, place

),

followed as (

    -- One row per message that is in flight or stops its sequence, with its newest attempt.
    select
        order_group,
        intake,
        place,
        coalesce(deliveries.sequence_id, stops.sequence_id) as sequence_id,
        coalesce(deliveries.flight, stops.stop) as newest,
        deliveries.flight is not null as is_open,
        stops.stop,
        -- Retention may have removed the release. The message then sorts before all held messages.
        coalesce(deliveries.release_position, 0L) as release_position,
        coalesce(deliveries.is_dead or stops.stop.reason = 'parked', false) as is_dead,
        coalesce(deliveries.expires, false) as expires,
        deliveries.settled_us,
        coalesce(deliveries.counted, array()) as counted
    from deliveries
    full outer join stops using (order_group, intake, place)
    where deliveries.flight is not null or stops.stop is not null

),

courses as (

    -- Adds the delivery state. An attempt that decided nothing belongs to a message that was already settled.
    select
        followed.*,
        {{ row_of('course',
            release_position='release_position', attempt='newest.attempt', sent=moment_of_timer('newest.sent_us'), is_open='is_open',
            is_settled='not newest.decides', is_failed='stop is not null', failed_at=moment_of_timer('stop.at_us'), is_dead='is_dead',
            settled_at=moment_of_timer('if(newest.decides, null, coalesce(settled_us, newest.sent_us))'),
            ended=_action_moment('states.ended.us', 'states.ended.intake', 'states.ended.place'), waiting='array()', counted='counted',
            heard='if(expires, struct(newest.attempt, stop is not null, not newest.decides, not newest.decides), null)'
        ) }} as course
    from followed
    left join states
        on followed.order_group = states.order_group and followed.sequence_id = states.sequence_id and followed.newest.epoch = states.epoch

),

stopped as (

    -- One row per sequence with failed deliveries, as its state lists them.
    select
        order_group,
        sequence_id,
        newest.epoch,
        array_sort(collect_list(struct(release_position, stop.number, stop.reason))) as stops
    from courses
    where stop is not null
    group by order_group, sequence_id, newest.epoch

),

joined as (

    select
        old.*,
        case when old.attempt.attempt = courses.newest.attempt then courses.course end as course,
        old.attempt.attempt < courses.newest.attempt as is_replaced,
        stopped.stops,
        suspensions.suspended_by,
        coalesce(exact.time_key, old.time_key, {{ public_number('old.head.threshold', 'old.') }}) as first_time_key,
        coalesce(lasts.time_key, {{ public_number('old.head.last_number', 'old.') }}) as last_time_key
    from old
    left join courses
        on old.is_carried and old.disposition = 'flight'
        and old.order_group = courses.order_group and old.intake = courses.intake and old.place = courses.place
    left join stopped
        on old.is_carried and old.disposition = 'head'
        and old.order_group = stopped.order_group and old.sequence_id = stopped.sequence_id and old.epoch = stopped.epoch
    left join suspensions on old.is_carried and old.order_group = suspensions.order_group and old.sequence_id = suspensions.sequence_id
    -- Thresholds and marks of early session releases do not store the digits below a microsecond.
    left join time_keys as exact
        on old.order_group = exact.order_group and old.sequence_id = exact.sequence_id
        and if(old.disposition = 'left', old.mirrored, old.head.threshold) = exact.mirrored
    left join time_keys as lasts
        on old.order_group = lasts.order_group and old.sequence_id = lasts.sequence_id and old.head.last_number = lasts.mirrored

)

{% set stored, columns = fields_of_struct_type(last.columns), {} -%}
{%- for name in row_fields().ledger if quoted_name(name) in stored -%}{%- do columns.update({name: name}) -%}{%- endfor -%}
{%- for name, time_key in {'key_value': 'first_time_key', 'last_key_value': 'last_time_key'}.items() -%}
    {%- set value = row_of('key_value', first=row_of('key_part', decimal=time_key)) -%}
    {%- do columns.update({name: 'if(has_time_keys and ' ~ time_key ~ ' is not null, ' ~ value ~ ', ' ~ name ~ ')'}) -%}
{%- endfor -%}
select
    {{ ledger_row(dict(columns,
        disposition="if(is_replaced, 'attempt', disposition)",
        sequence_number="if(time_key is null, sequence_number, null)",
        arrived_at='coalesce(timestamp_micros(came_at.arrived_us), arrived_at)',
        ingest='came_at.ingest', intake='coalesce(came_at.intake, intake)', place='coalesce(came_at.place, place)',
        linked_number=none, baking_since=none, body_hash=none, passthrough=none,
        waits_until='turn_at',
        is_ready="case when disposition in ('pending', 'fill') then coalesce(has_turn, false) end",
        ready_at='case when has_turn then greatest(came_at, ' ~ moment_of_timer('unix_micros(turn_at)') ~ ') end',
        head='case when head is not null then ' ~ _state_from_format_1(stored['`head`'], ingest_of) ~ ' end',
        attempt='case when attempt is not null then '
            ~ _row_like(
                'attempt', 'attempt', stored['`attempt`'], fact="if(is_replaced, 'attempt', attempt.fact)", course='course'
            ) ~ ' end',
        batch='case when batch is not null then ' ~ _row_like('batch', 'batch', stored['`batch`'], arrivals_version='null') ~ ' end',
    ), batch_group='batch_group') }}
from joined
union all
select
    {{ ledger_row({
        'ruleset': 'stop.ruleset', 'order_group': 'order_group', 'sequence_id': 'sequence_id', 'epoch': 'stop.epoch',
        'message_id': 'stop.message_id', 'sequence_number': 'stop.number', 'effective_arrived_at': 'timestamp_micros(stop.sent_us)',
        'intake': 'intake',
        'place': 'place',
        'is_stand_in': 'false',
        'attempt': _row_like('attempt', 'stop', stored['`attempt`'], fact="'course'", course='course'),
        'batch_id': last.number ~ 'L', 'disposition': "'course'",
    }) }}
from courses
where not is_open
{%- endmacro %}

{% macro _state_from_format_1(stored_type, ingest_of) -%}
    {#-
        The state of a sequence (row sequence_state) as SQL over a row of ledger_from_format_1. Fields of modes that format 1 lacked are
        null. `ingest_of` is SQL for the ingest of an intake position, with {} for the position.
    -#}
    {%- set gate = row_of('delivery_state',
        waiting='head.gate.waiting', awaited='head.gate.awaited', is_awaiting='head.gate.is_awaiting',
        stops='coalesce(stops, transform(head.gate.stops, one -> struct(cast(null as bigint) as release_position, one.number,'
        ' one.reason)))',
        ended='if(ended is null, null, struct(' ~ _action_moment('ended.us', 'ended.intake', 'ended.place') ~ ', null, ended.ended_by))',
        passed='if(ended is null or has_time_keys, null, ' ~ position_of('head.left_threshold') ~ ')',
        completed_at=moment_of_timer('if(ended is null, head.closed_us, null)'),
        last_activity_us='if(expires, head.gate.last_arrival_us, null)', expires_us='head.gate.expires_us'
    ) -%}
    {%- set fields = {
        'gate': 'case when head.gate is not null then ' ~ gate ~ ' end',
        'last_ingest': ingest_of.format('head.last_intake'),
        'last_arrived_us': 'head.last_us',
        'suspended_by': 'coalesce(suspended_by, head.suspended_at + step)',
        'bypassed_in_a_row': '0',
    } -%}
    {#- Time keys are ranked now, and a rank means nothing in the next run. -#}
    {%- for name in ['threshold', 'left_threshold', 'first_number', 'lowest_held', 'highest_received', 'last_number'] -%}
        {%- do fields.update({name: 'if(has_time_keys, null, head.' ~ name ~ ')'}) -%}
    {%- endfor -%}
    {%- for name in [
        'given_up_places', 'first_us', 'reference', 'arrived_us', 'restarted_us', 'given_up_to', 'pending_numbers', 'skipped_count'
    ] -%}
        {%- do fields.update({name: 'null'}) -%}
    {%- endfor -%}
    {%- do return(_row_like('sequence_state', 'head', stored_type, **fields)) -%}
{%- endmacro %}

{% macro _action_moment(us, intake, place) -%}
    {#-
        The moment of an action or an expiry, from format 1, as SQL. There `intake` was moved by 2^62: down for an action that counts before
        the arrivals of its time, up for one that was reported later. An expiry had the lowest intake.
    -#}
    {%- set unmoved = '(' ~ intake ~ ' & 2305843009213693951)' -%}
    case
        when {{ intake }} = -9223372036854775808 then {{ moment_of_timer(us) }}
        when {{ intake }} is not null then named_struct(
            'us', {{ us }},
            'ingest', if({{ intake }} > 0, 4611686018427387905 + 2 * shiftright({{ unmoved }}, 24),
                -2305843009213693952 + shiftright({{ unmoved }}, 24)),
            'arrived_us', {{ us }}, 'intake', {{ unmoved }}, 'place', {{ place }}
        )
    end
{%- endmacro %}

{% macro _row_like(row, old, stored_type) -%}
    {#- A row of a type (row_fields) as SQL, with the fields that the struct `old` has. Fields given by name take their place. -#}
    {%- set stored, values = fields_of_struct_type(stored_type), {} -%}
    {%- for field in row_fields()[row] if quoted_name(field) in stored -%}{%- do values.update({field: old ~ '.' ~ field}) -%}{%- endfor -%}
    {{- row_of(row, values, **kwargs) -}}
{%- endmacro %}
