models:
  - name: int_resequencer__box_instances_folded
    description: >
      Runs the instance state machine (macro next_instance_state) for convoys, instances that wait for values, and all other instances that have an
      event. One row per component with an event, and one more for each further 1,000 references or answers.
      Components that start with an unrouted message are in
      int_resequencer__box_unrouted_instances_folded.
    columns:
      - name: component
        description: 'The component: instances and references whose events are folded together.'
      - name: life
        description: Its instances, references and waits (spells) after the batch, and its changes in the batch (row type life).

unit_tests:
  - name: int_resequencer__box_instances_folded__convoys
    model: int_resequencer__box_instances_folded
    description: >
      Times are in microseconds, and a message is named by its intake. joined: a convoy's first message creates its instance, and the second
      joins it although the subscription is stopped by then. stopped: an instance created while the subscription is stopped is suspended
      with its messages, and a start frees them. unacknowledged: a reference is done once it is routed, and the instance remains. Components
      that start with an unrouted message are left out (int_resequencer__box_unrouted_instances_folded).
    config:
      enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions', none) is not none }}"
    given:
      - input: ref('int_resequencer__box_carried_forward')
        format: sql
        rows: |
          select
              cast(null as string) as component, {% raw %}cast(null as {{ row_type('box_instance') }}) as instance, cast(null as {{ row_type('box_reference') }}) as reference,
              cast(null as array<{{ row_type('box_spell') }}>) as spells{% endraw %}
          where false
      - input: ref('int_resequencer__box_instance_events')
        format: sql
        rows: |
          select
              component, component = 'unrouted' as is_unrouted,
              {% raw %}{{ row_of('box_event', {
                  'at': row_of('box_place', {'us': 'us'}), 'what': 'what', 'mode': "'line'", 'subscription': "'c'", 'correlation': "'A'", 'instance': "case when what = 'message' then concat('i', us) end",
                  'founder': "case when what = 'message' then " ~ row_of('box_founder', {'intake': 'us'}) ~ ' end', 'intake': "case when what = 'message' then us end",
                  'place': "case when what = 'message' then 0 end", 'is_stopped': 'is_stopped', 'is_acknowledged': "component <> 'unacknowledged'", 'is_once': 'false', 'said_by': 'said_by',
              }) }}{% endraw %} as event
          from values
              ('joined', 1, 'message', false, null), ('joined', 2, 'message', true, null),
              ('stopped', 3, 'message', true, null), ('stopped', 4, 'message', true, null), ('stopped', 9, 'start', null, 'a9'),
              ('unacknowledged', 5, 'message', false, null),
              ('unrouted', 6, 'message', false, null)
              as events (component, us, what, is_stopped, said_by)
    expect:
      format: csv
      rows: |
        component,life
        {%- for name, instances, references, spells, steps in [
            ('joined', [(1, 256, 1, 1, 2)], [(1, 1, 1, 'Q', true, 1, 'null', 'null', true), (2, 1, 1, 'Q', true, 2, 'null', 'null', true)], [1], [(1, 256, 1, 'routing')]),
            ('stopped', [(3, 256, 3, 9, 2)], [(3, 3, 2, 'Q', true, 9, 'null', 'null', true), (4, 3, 8, 'Q', true, 9, 'null', 'null', true)], [3], [(3, 4, 3, 'routing'), (3, 256, 9, 'a9')]),
            ('unacknowledged', [(5, 256, 5, 5, 1)], [(5, 5, 1, 'done', true, 5, 'null', 5, false)], [5], [(5, 256, 5, 'routing')]),
        ] %}
        {{ name }},"struct(array(
            {%- for i, state, created, changed, count in instances -%}
            struct(""i{{ i }}"", struct({{ i }}, null, null, null, null), ""c"", {{ state }}, null, {{ created }}, {{ changed }}, null, null, null, {{ count }}, null){{ ', ' if not loop.last }}
            {%- endfor -%}
        ), array(
            {%- for m, i, code, queue, is_resumable, enqueued, suspended, settled, is_acknowledged in references -%}
            struct({{ m }}, 0, null, null, ""c"", null, null, ""i{{ i }}"", struct({{ i }}, null, null, null, null), {{ code }}, {{ m }}, ""{{ queue }}"", null, {{ is_resumable }}, {{ enqueued }}, {{ suspended }}, {{ settled }}, null, null, {{ is_acknowledged }}, true, null, null){{ ', ' if not loop.last }}
            {%- endfor -%}
        ), array(
            {%- for i in spells -%}
            struct(""i{{ i }}"", ""c"", ""A"", struct({{ i }}, null, null, null, null, null, null, null), null){{ ', ' if not loop.last }}
            {%- endfor -%}
        ), array(
            {%- for i, state, at, changed_by in steps -%}
            struct(""i{{ i }}"", struct({{ i }}, null, null, null, null), ""c"", {{ state }}, {{ at }}, ""{{ changed_by }}""){{ ', ' if not loop.last }}
            {%- endfor -%}
        ), array())"
        {%- endfor %}

  - name: int_resequencer__box_instances_folded__listening
    model: int_resequencer__box_instances_folded
    description: >
      Instance x waits for the value A from time 2 (state 8). resumed: an earlier message is not routed, and a later one goes to x. While x
      is suspended, its old and new messages are in the suspended queue (new ones with code 8) until it is resumed. once: the first message
      ends the wait, so the second is not routed. unsubscribed: the same, and a second unsubscribe is rejected. zombie: x completes with an
      open message, which stays suspended. x is then in state 32, receives nothing and can only be terminated. ended: without open messages,
      x ends (512).
    config:
      enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions', none) is not none }}"
    given:
      - input: ref('int_resequencer__box_carried_forward')
        format: sql
        rows: |
          select
              cast(null as string) as component, {% raw %}cast(null as {{ row_type('box_instance') }}) as instance, cast(null as {{ row_type('box_reference') }}) as reference,
              cast(null as array<{{ row_type('box_spell') }}>) as spells{% endraw %}
          where false
      - input: ref('int_resequencer__box_instance_events')
        format: sql
        rows: |
          select
              component, false as is_unrouted,
              {% raw %}{{ row_of('box_event', {
                  'at': row_of('box_place', {'us': 'us'}), 'what': 'what', 'mode': "case when what = 'message' then 'listen' end", 'subscription': "'s'",
                  'correlation': "case when what in ('message', 'subscribe') then 'A' end", 'instance': "case when what <> 'message' then 'hx' end",
                  'founder': "case when what <> 'message' then " ~ row_of('box_founder', {'given': "'x'"}) ~ ' end', 'intake': "case when what = 'message' then us end",
                  'place': "case when what = 'message' then 0 end", 'is_stopped': 'false', 'is_acknowledged': 'true', 'is_once': "component = 'once'", 'is_resumable': 'true',
                  'said_by': "case when what <> 'message' then concat(what, us) end",
                  'input_intake': "case when what <> 'message' then us end", 'input_place': "case when what <> 'message' then 0 end",
              }) }}{% endraw %} as event
          from values
              ('resumed', 1, 'message'), ('resumed', 2, 'subscribe'), ('resumed', 3, 'message'), ('resumed', 4, 'suspend'), ('resumed', 5, 'message'), ('resumed', 6, 'resume'),
              ('suspended', 2, 'subscribe'), ('suspended', 3, 'message'), ('suspended', 4, 'suspend'), ('suspended', 5, 'message'), ('suspended', 6, 'begin'),
              ('once', 2, 'subscribe'), ('once', 3, 'message'), ('once', 5, 'message'),
              ('unsubscribed', 2, 'subscribe'), ('unsubscribed', 3, 'unsubscribe'), ('unsubscribed', 4, 'message'), ('unsubscribed', 5, 'unsubscribe'),
              ('zombie', 2, 'subscribe'), ('zombie', 3, 'message'), ('zombie', 6, 'complete'), ('zombie', 7, 'message'), ('zombie', 8, 'resume'), ('zombie', 9, 'subscribe'),
              ('ended', 2, 'subscribe'), ('ended', 6, 'complete'), ('ended', 7, 'begin')
              as events (component, us, what)
    expect:
      format: csv
      rows: |
        component,life
        {%- for name, state, reason, changed, references, until, steps, answers in [
            ('resumed', 1, none, 6, [(3, 1, 'Q', none, true, 6, 'null'), (5, 8, 'Q', none, true, 6, 'null')], none, [(8, 2, 'subscribe2'), (4, 4, 'suspend4'), (1, 6, 'resume6')], [(2, none), (4, none), (6, none)]),
            ('suspended', 4, 'suspended', 4, [(3, 1, 'QS', 'instance_suspended', true, 3, 4), (5, 8, 'QS', 'instance_suspended', true, 'null', 5)], none, [(8, 2, 'subscribe2'), (4, 4, 'suspend4')],
             [(2, none), (4, none), (6, 'not_applicable')]),
            ('once', 8, none, 2, [(3, 1, 'Q', none, true, 3, 'null')], 3, [(8, 2, 'subscribe2')], [(2, none)]),
            ('unsubscribed', 8, none, 2, [], 3, [(8, 2, 'subscribe2')], [(2, none), (3, none), (5, 'not_applicable')]),
            ('zombie', 32, 'completed_with_discarded_messages', 6, [(3, 1, 'QS', 'completed_with_discarded_messages', false, 3, 6)], 6, [(8, 2, 'subscribe2'), (32, 6, 'complete6')],
             [(2, none), (6, none), (8, 'not_applicable'), (9, 'not_applicable')]),
            ('ended', none, none, none, [], 6, [(8, 2, 'subscribe2'), (512, 6, 'complete6')], [(2, none), (6, none), (7, 'unknown_instance')]),
        ] %}
        {{ name }},"struct(array(
            {%- if state is not none -%}
            struct(""hx"", struct(null, null, null, null, ""x""), ""s"", {{ state }}, {{ 'null' if reason is none else '""' ~ reason ~ '""' }}, 2, {{ changed }}, null, null, null, {{ references | length }}, null)
            {%- endif -%}
        ), array(
            {%- for m, code, queue, why, is_resumable, enqueued, suspended in references -%}
            struct({{ m }}, 0, null, null, ""s"", null, null, ""hx"", struct(null, null, null, null, ""x""), {{ code }}, {{ m }}, ""{{ queue }}"", {{ 'null' if why is none else '""' ~ why ~ '""' }}, {{ is_resumable }}, {{ enqueued }}, {{ suspended }}, null, null, null, true, true, null, null){{ ', ' if not loop.last }}
            {%- endfor -%}
        ), array(struct(""hx"", ""s"", ""A"", struct(2, null, null, null, null, null, null, null), {{ 'null' if until is none else 'struct(' ~ until ~ ', null, null, null, null, null, null, null)' }})), array(
            {%- for state, at, changed_by in steps -%}
            struct(""hx"", struct(null, null, null, null, ""x""), ""s"", {{ state }}, {{ at }}, ""{{ changed_by }}""){{ ', ' if not loop.last }}
            {%- endfor -%}
        ), array(
            {%- for intake, problem in answers -%}
            struct({{ intake }}, 0, {{ 'null' if problem is none else '""' ~ problem ~ '""' }}){{ ', ' if not loop.last }}
            {%- endfor -%}
        ))"
        {%- endfor %}

  - name: int_resequencer__box_instances_folded__outcomes_and_endings
    model: int_resequencer__box_instances_folded
    description: >
      The previous batch left one queued message and the instance created for it. delivered: both are done. failed: both are suspended, with
      the outcome's details. failed_and_resumed: the message is queued again, and the instance is ready. run: the instance begins with a
      process, which it loses when it is dehydrated. held: it is suspended and not resumable, so only terminate is possible. terminated: it
      is terminated from the queue. reported_twice: the second outcome finds nothing in the queue. unenlisted: all instances of the
      subscription end.
    config:
      enabled: "{{ project_name == 'resequencer' and var('resequencer__subscriptions', none) is not none }}"
    given:
      - input: ref('int_resequencer__box_carried_forward')
        format: sql
        rows: |
          select
              component,
              {% raw %}{{ row_of('box_instance', {
                  'instance': "'i'", 'founder': row_of('box_founder', {'intake': 1, 'place': 0}), 'subscription': "'s'", 'state': 256, 'created_us': 1, 'changed_us': 1, 'reference_count': 1,
              }) }} as instance,
              {{ row_of('box_reference', {
                  'intake': 1, 'place': 0, 'subscription': "'s'", 'instance': "'i'", 'founder': row_of('box_founder', {'intake': 1, 'place': 0}), 'status_code': 1, 'at_us': 1, 'queue': "'Q'",
                  'is_resumable': 'true', 'enqueued_us': 1, 'is_acknowledged': 'true', 'is_new': 'false',
              }) }} as reference,
              cast(array() as array<{{ row_type('box_spell') }}>) as spells{% endraw %}
          from values ('delivered'), ('failed'), ('failed_and_resumed'), ('run'), ('held'), ('terminated'), ('reported_twice'), ('unenlisted'), ('untouched') as carried (component)
      - input: ref('int_resequencer__box_instance_events')
        format: sql
        rows: |
          select
              component, false as is_unrouted,
              {% raw %}{{ row_of('box_event', {
                  'at': row_of('box_place', {'us': 'us'}), 'what': 'what', 'subscription': "'s'", 'instance': "case when what not in ('delivered', 'failed', 'unenlist') then 'i' end",
                  'intake': "case when what in ('delivered', 'failed') then 1 end", 'place': "case when what in ('delivered', 'failed') then 0 end", 'is_resumable': "component <> 'held'",
                  'process_id': "case when what = 'begin' then 'p' end", 'error_code': "case when what = 'failed' then '7' end", 'error_description': "case when what = 'failed' then 'no room' end",
                  'said_by': "case when what not in ('delivered', 'failed') then what end", 'input_intake': "case when what <> 'unenlist' then us end", 'input_place': "case when what <> 'unenlist' then 0 end",
              }) }}{% endraw %} as event
          from values
              ('delivered', 4, 'delivered'), ('failed', 4, 'failed'), ('failed_and_resumed', 4, 'failed'), ('failed_and_resumed', 6, 'resume'),
              ('run', 3, 'begin'), ('run', 4, 'break'), ('run', 5, 'dehydrate'), ('run', 6, 'begin'),
              ('held', 4, 'suspend'), ('held', 5, 'resume'), ('held', 6, 'begin'), ('held', 7, 'terminate'), ('terminated', 4, 'terminate'), ('terminated', 5, 'terminate'),
              ('reported_twice', 4, 'delivered'), ('reported_twice', 5, 'failed'), ('unenlisted', 4, 'unenlist')
              as events (component, us, what)
    expect:
      format: csv
      rows: |
        component,life
        {%- for name, instance, reference, steps, answers in [
            ('delivered', none, ('done', none, true, 1, 'null', 4, false), [(512, 4, none)], [(4, none)]),
            ('failed', (4, 'delivery_failed', 4, none, true), ('QS', 'delivery_failed', true, 1, 4, 'null', true), [(4, 4, none)], [(4, none)]),
            ('failed_and_resumed', (1, none, 6, none, false), ('Q', none, true, 6, 'null', 'null', false), [(4, 4, none), (1, 6, 'resume')], [(4, none), (6, none)]),
            ('run', (2, none, 6, 'p', false), ('Q', none, true, 1, 'null', 'null', false), [(2, 3, 'begin'), (64, 4, 'break'), (8, 5, 'dehydrate'), (2, 6, 'begin')], [(3, none), (4, none), (5, none), (6, none)]),
            ('held', none, ('done', none, false, 1, 4, 7, false), [(32, 4, 'suspend'), (128, 7, 'terminate')], [(4, none), (5, 'not_applicable'), (6, 'not_applicable'), (7, none)]),
            ('terminated', none, ('done', none, true, 1, 'null', 4, false), [(128, 4, 'terminate')], [(4, none), (5, 'unknown_instance')]),
            ('reported_twice', none, ('done', none, true, 1, 'null', 4, false), [(512, 4, none)], [(4, none), (5, 'no_attempt')]),
            ('unenlisted', none, ('done', none, true, 1, 'null', 4, false), [(128, 4, 'unenlist')], []),
        ] %}
        {{ name }},"struct(array(
            {%- if instance is not none -%}
            struct(""i"", struct(1, 0, null, null, null), ""s"", {{ instance[0] }}, {{ 'null' if instance[1] is none else '""' ~ instance[1] ~ '""' }}, 1, {{ instance[2] }}, {{ 'null' if instance[3] is none else '""' ~ instance[3] ~ '""' }}, {{ '""7"", ""no room""' if instance[4] else 'null, null' }}, 1, null)
            {%- endif -%}
        ), array(
            struct(1, 0, null, null, ""s"", null, null, ""i"", struct(1, 0, null, null, null), 1, 1, ""{{ reference[0] }}"", {{ 'null' if reference[1] is none else '""' ~ reference[1] ~ '""' }}, {{ reference[2] }}, {{ reference[3] }}, {{ reference[4] }}, {{ reference[5] }}, {{ '""7"", ""no room""' if reference[6] else 'null, null' }}, true, false, null, null)
        ), array(), array(
            {%- for state, at, changed_by in steps -%}
            struct(""i"", struct(1, 0, null, null, null), ""s"", {{ state }}, {{ at }}, {{ 'null' if changed_by is none else '""' ~ changed_by ~ '""' }}){{ ', ' if not loop.last }}
            {%- endfor -%}
        ), array(
            {%- for intake, problem in answers -%}
            struct({{ intake }}, 0, {{ 'null' if problem is none else '""' ~ problem ~ '""' }}){{ ', ' if not loop.last }}
            {%- endfor -%}
        ))"
        {%- endfor %}
