{% macro next_instance_state() -%}
    {#-
        SQL for the `state` of a component (row `box_life`) after an `event`. It is a macro because two models fold with it.
        It first interprets the event as `meant`:
          targets  the instances that the event is for
          founds   whether it creates an instance
          problem  why it is rejected
        It then updates the instances (i), references (r) and spells (p), each from the old state.
    -#}

    {#- Spells: the periods in which an instance waits for messages. An unsubscribe does not end the line of a convoy. -#}
    {%- set waits_here %}p.until_place is null and p.subscription = event.subscription and p.correlation = event.correlation{% endset -%}
    {%- set is_unsubscribed -%}
        p.instance = event.instance and coalesce(p.subscription = event.subscription, true)
        and coalesce(p.correlation = event.correlation, p.correlation not like 'line %')
    {%- endset -%}

    {#- References. -#}
    {%- set is_of_target %}array_contains(meant.targets, r.instance){% endset -%}
    {%- set is_reported -%}
        r.intake = event.intake and r.place = event.place and r.subscription = event.subscription
        and r.queue = 'Q' and coalesce(r.instance = event.instance, true)
    {%- endset -%}
    {%- set is_freed -%}
        r.queue = 'QS' and r.is_resumable and (
            event.what in ('resume', 'start') and {{ is_of_target }}
            or event.what = 'start' and r.subscription = event.subscription and r.reason = 'subscription_stopped'
            and not exists(state.instances, i -> i.instance = r.instance and i.state in (4, 32))
        )
    {%- endset -%}

    {#- Instances. One that was created for a message ends with it, unless it waits for more or a host has named it. -#}
    {%- set is_target %}array_contains(meant.targets, i.instance){% endset -%}
    {%- set changes_state %}event.what not in ('message', 'delivered', 'subscribe', 'unsubscribe'){% endset -%}
    {%- set named %}filter(state.instances, i -> i.instance = event.instance){% endset -%}
    {%- set is_removed -%}
        (
            {{ is_target }} and (
                event.what in ('terminate', 'unenlist')
                or event.what = 'complete'
                and not exists(state.refs, r -> r.instance = i.instance and r.queue <> 'done' and r.is_acknowledged)
            )
            or i.founder.given is null and i.reference_count = 1
            and not exists(state.spells, p -> p.until_place is null and p.instance = i.instance)
            and exists(
                state.refs,
                r -> r.instance = i.instance and r.queue <> 'done' and r.intake = i.founder.intake and r.place = i.founder.place
                and (event.what = 'delivered' and {{ is_reported }} or not r.is_acknowledged and {{ is_freed }})
            )
        )
    {%- endset -%}
    {%- set state_after -%}
        case event.what
            when 'suspend' then case when event.is_resumable then 4 else 32 end
            when 'resume' then 1
            when 'start' then 256
            when 'failed' then 4
            when 'complete' then 32
            else coalesce({{ state_of_progress('event.what') }}, i.state)
        end
    {%- endset -%}
    {%- set founding_state %}case when event.what = 'subscribe' then 8 when event.is_stopped then 4 else 256 end{% endset -%}
    {%- set ends_at_once -%}
        event.what = 'message' and event.mode = 'plain' and not event.is_stopped and not event.is_acknowledged
    {%- endset -%}
    {%- set founded %}event.instance as instance, event.founder as founder, event.subscription as subscription{% endset -%}
    {%- set answered -%}
        concat(state.answers, array(struct(event.input_intake as intake, event.input_place as place, meant.problem as problem)))
    {%- endset -%}

    transform(transform(array(named_struct(
        'targets', case
            when event.what = 'message' and event.mode = 'plain' then array(event.instance)
            when event.what = 'message' and event.mode = 'ordered' then array('')
            when event.what = 'message' and event.mode = 'line' then case
                when exists(state.spells, p -> {{ waits_here }}) then filter(state.spells, p -> {{ waits_here }}).instance
                else array(event.instance)
            end
            when event.what = 'message' then array_distinct(filter(state.spells, p -> {{ waits_here }}).instance)
            when event.what in ('delivered', 'failed') then array_distinct(filter(state.refs, r -> {{ is_reported }}).instance)
            when event.what = 'start' then filter(
                state.instances, i -> i.subscription = event.subscription and i.state = 4 and i.reason = 'subscription_stopped'
            ).instance
            when event.what = 'unenlist' then filter(state.instances, i -> i.subscription = event.subscription).instance
            else {{ named }}.instance
        end,
        'founds',
        event.what = 'message' and (event.mode = 'plain' or event.mode = 'line' and not exists(state.spells, p -> {{ waits_here }}))
        or event.what = 'subscribe' and not exists(state.instances, i -> i.instance = event.instance)
    )), t -> named_struct('targets', t.targets, 'founds', t.founds, 'problem', case
        when event.what in ('message', 'start', 'unenlist') then null
        when event.what in ('delivered', 'failed') then case when size(t.targets) = 0 then 'no_attempt' end
        when event.what = 'subscribe' then case when exists({{ named }}, i -> i.state = 32) then 'not_applicable' end
        when event.what = 'unsubscribe'
            then case when not exists(state.spells, p -> p.until_place is null and {{ is_unsubscribed }}) then 'not_applicable' end
        when size(t.targets) = 0 then 'unknown_instance'
        when event.what = 'terminate' then null
        when event.what = 'complete' then case when exists({{ named }}, i -> i.state = 32) then 'not_applicable' end
        when event.what = 'resume' then case when not exists({{ named }}, i -> i.state = 4) then 'not_applicable' end
        when exists({{ named }}, i -> i.state in (4, 32)) then 'not_applicable'
    end)), meant -> case
        when meant.problem is not null then {% call row_with('state', 'box_life') %} {{ answered }} as answers {% endcall %}
        else named_struct(
            'instances', concat(
                transform(
                    filter(
                        state.instances,
                        i -> not (meant.founds and i.instance = event.instance and event.mode = 'plain') and not {{ is_removed }}
                    ),
                    i -> case when {{ is_target }} then {% call row_with('i', 'box_instance') %}
                        {{ state_after }} as state,
                        case
                            when event.what = 'suspend' then 'suspended'
                            when event.what = 'failed' then 'delivery_failed'
                            when event.what = 'complete' then 'completed_with_discarded_messages'
                            when event.what not in ('resume', 'start', 'ready', 'begin', 'dehydrate', 'break') then i.reason
                        end as reason,
                        if({{ changes_state }}, event.at.us, i.changed_us) as changed_us,
                        case
                            when event.what = 'begin' then event.process_id
                            when event.what = 'break' or not ({{ changes_state }}) then i.process_id
                        end as process_id,
                        {% for field in ['error_code', 'error_description'] -%}
                        case
                            when event.what in ('suspend', 'failed') then event.{{ field }}
                            when event.what not in ('resume', 'start', 'complete') then i.{{ field }}
                        end as {{ field }},
                        {% endfor -%}
                        i.reference_count + if(event.what = 'message', 1, 0) as reference_count
                    {% endcall %} else i end
                ),
                case when meant.founds and not ({{ ends_at_once }}) then array({% call row_of('box_instance') %}
                    {{ founded }},
                    event.version as version,
                    {{ founding_state }} as state,
                    case when event.what = 'message' and event.is_stopped then 'subscription_stopped' end as reason,
                    event.at.us as created_us,
                    event.at.us as changed_us,
                    if(event.what = 'message', 1, 0) as reference_count
                {% endcall %}) else array() end
            ),
            'refs', concat(
                transform(state.refs, r -> case
                    when r.queue = 'done' then r
                    when
                        event.what = 'delivered' and {{ is_reported }}
                        or event.what in ('terminate', 'unenlist') and {{ is_of_target }}
                        or event.what = 'unenlist' and r.subscription = event.subscription
                        or event.what = 'complete' and {{ is_of_target }} and not r.is_acknowledged
                        then {% call row_with('r', 'box_reference') %}
                            'done' as queue, null as reason, event.at.us as settled_us
                        {% endcall %}
                    when event.what = 'failed' and {{ is_reported }} then {% call row_with('r', 'box_reference') %}
                        'QS' as queue, 'delivery_failed' as reason, true as is_resumable, event.at.us as suspended_us,
                        event.error_code as error_code, event.error_description as error_description
                    {% endcall %}
                    when event.what = 'complete' and {{ is_of_target }} then {% call row_with('r', 'box_reference') %}
                        'QS' as queue, 'completed_with_discarded_messages' as reason, false as is_resumable, event.at.us as suspended_us,
                        null as error_code, null as error_description
                    {% endcall %}
                    when {{ is_freed }} then {% call row_with('r', 'box_reference') %}
                        -- Without acknowledged delivery no outcome follows, so a freed reference is done at once.
                        if(r.is_acknowledged, 'Q', 'done') as queue,
                        event.at.us as enqueued_us,
                        case when not r.is_acknowledged then event.at.us end as settled_us,
                        case when r.instance = '' then {{ queue_entry_order('event.at') }} end as entered_as,
                        null as reason, null as suspended_us, null as error_code, null as error_description
                    {% endcall %}
                    when event.what in ('suspend', 'failed') and {{ is_of_target }} and r.queue = 'Q'
                        then {% call row_with('r', 'box_reference') %}
                            'QS' as queue, 'instance_suspended' as reason, event.at.us as suspended_us,
                            event.what = 'failed' or event.is_resumable as is_resumable
                        {% endcall %}
                    when event.what = 'suspend' and {{ is_of_target }} and not event.is_resumable
                        then {% call row_with('r', 'box_reference') %} false as is_resumable {% endcall %}
                    else r
                end),
                case when event.what = 'message' then transform(
                    transform(meant.targets, k -> named_struct(
                        'instance', k,
                        'held_in', case when not meant.founds then get(filter(state.instances, i -> i.instance = k), 0).state end,
                        'founder', if(meant.founds, event.founder, get(filter(state.instances, i -> i.instance = k), 0).founder)
                    )),
                    k -> {{ new_reference('event', 'k', 'meant.founds') }}
                ) else array() end
            ),
            'spells', concat(
                transform(state.spells, p -> case
                    when p.until_place is null and (
                        event.what = 'message' and event.is_once and {{ waits_here }}
                        or event.what in ('complete', 'terminate', 'unenlist') and array_contains(meant.targets, p.instance)
                        or event.what = 'unsubscribe' and {{ is_unsubscribed }}
                    ) then {% call row_with('p', 'box_spell') %} event.at as until_place {% endcall %}
                    else p
                end),
                case
                    when
                        event.what = 'message' and event.mode = 'line' and meant.founds
                        or event.what = 'subscribe' and not exists(state.spells, p -> {{ waits_here }} and p.instance = event.instance)
                        then array({% call row_of('box_spell') %}
                            event.instance as instance, event.subscription as subscription, event.correlation as correlation,
                            event.at as from_place
                        {% endcall %})
                    else array()
                end
            ),
            'steps', concat(
                state.steps,
                transform(
                    filter(state.instances, i -> {{ is_removed }} or {{ is_target }} and {{ changes_state }}),
                    i -> {% call row_of('box_step') %}
                        i.instance as instance, i.founder as founder, i.subscription as subscription,
                        event.at.us as at_us, event.said_by as changed_by,
                        if({{ is_removed }}, if(event.what in ('terminate', 'unenlist'), 128, 512), {{ state_after }}) as state
                    {% endcall %}
                ),
                case when meant.founds then array({% call row_of('box_step') %}
                    {{ founded }}, event.at.us as at_us, coalesce(event.said_by, 'routing') as changed_by, {{ founding_state }} as state
                {% endcall %}) else array() end,
                case when meant.founds and {{ ends_at_once }} then array({% call row_of('box_step') %}
                    {{ founded }}, event.at.us as at_us, 'routing' as changed_by, 512 as state
                {% endcall %}) else array() end
            ),
            'answers', if(event.input_intake is null, state.answers, {{ answered }})
        )
    end)[0]
{%- endmacro %}

{% macro new_reference(event, target, founds) -%}
    {#-
        SQL for a message's new reference to an instance (row `reference`). Its status code is 8 if the instance is suspended, 2 if the
        subscription is stopped, and otherwise 1. Stopping affects only activation, so a convoy still gets its later messages. `target` is a
        struct of the instance's key (instance), its state (held_in, null if the message creates it) and its founder. `founds` is the SQL
        condition that the message creates it.
    -#}
    {%- set e, k = event, target -%}
    {%- set code -%}
        case when coalesce({{ k }}.held_in, 0) in (4, 32) then 8 when {{ e }}.is_stopped and ({{ e }}.mode <> 'line' or {{ founds }}) then 2
            else 1 end
    {%- endset -%}
    {{ row_of('box_reference', {
        'intake': e ~ '.intake', 'place': e ~ '.place', 'message_id': e ~ '.message_id', 'arrived_us': e ~ '.arrived_us',
        'subscription': e ~ '.subscription', 'version': e ~ '.version', 'matched_group': e ~ '.matched_group', 'instance': k ~ '.instance',
        'founder': k ~ '.founder', 'status_code': code, 'at_us': e ~ '.at.us',
        'queue': 'case when ' ~ code ~ " <> 1 then 'QS' when " ~ e ~ ".is_acknowledged then 'Q' else 'done' end",
        'reason': 'case ' ~ code ~ " when 2 then 'subscription_stopped' when 8 then 'instance_suspended' end",
        'is_resumable': 'coalesce(' ~ k ~ '.held_in, 0) <> 32', 'enqueued_us': 'case when ' ~ code ~ ' = 1 then ' ~ e ~ '.at.us end',
        'suspended_us': 'case when ' ~ code ~ ' <> 1 then ' ~ e ~ '.at.us end',
        'settled_us': 'case when ' ~ code ~ ' = 1 and not ' ~ e ~ '.is_acknowledged then ' ~ e ~ '.at.us end',
        'is_acknowledged': e ~ '.is_acknowledged', 'is_new': 'true', 'routed_with': e ~ '.routed_with',
        'entered_as': 'case when ' ~ k ~ ".instance = '' and " ~ code ~ ' = 1 then ' ~ queue_entry_order(e ~ '.at') ~ ' end',
    }) }}
{%- endmacro %}

{% macro state_of_progress(action) -%}
    {#- The state of an instance after an action that only reports its progress. Null for other events. -#}
    case {{ action }} when 'ready' then 1 when 'begin' then 2 when 'dehydrate' then 8 when 'break' then 64 end
{%- endmacro %}

{% macro instance_state_name(state) -%}
    {#- The name of an instance state. -#}
    case {{ state }}
            when 1 then 'ready to run'
            when 2 then 'running'
            when 4 then 'suspended'
            when 8 then 'dehydrated'
            when 32 then 'suspended, not resumable'
            when 64 then 'at a breakpoint'
            when 128 then 'terminated'
            when 256 then 'scheduled'
            when 512 then 'completed'
        end
{%- endmacro %}
