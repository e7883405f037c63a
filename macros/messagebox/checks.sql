{% macro check_subscriptions(subscriptions) -%}
    {#- Checks the filters, patterns and times of subscriptions with Spark. -#}
    {%- set patterns, times = {}, {} -%}
    {%- for subscription in subscriptions -%}
        {%- set setting = 'resequencer__subscriptions ' ~ subscription.name -%}
        {%- if subscription.filter is not none -%}
            {%- do forwarding_filter(setting ~ '.filter', subscription.filter) -%}
        {%- endif -%}
        {%- for group in subscription.groups -%}
            {%- set place = setting ~ '.match[' ~ loop.index0 ~ '].' -%}
            {%- for predicate in group -%}
                {%- if predicate.operator == 'pattern' -%}
                    {%- set pattern = predicate.operands[0].value -%}
                    {%- do patterns.setdefault("'' rlike " ~ sql_text(pattern), {
                        'setting': place ~ predicate.property ~ '.pattern', 'pattern': pattern, 'remedy': 'use a Java regular expression',
                    }) -%}
                {%- endif -%}
                {%- for operand in predicate.operands if operand.type == 'time' -%}
                    {%- do times.setdefault(operand.value, place ~ predicate.property ~ '.' ~ predicate.operator) -%}
                {%- endfor -%}
            {%- endfor -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do check_patterns_compile(patterns) -%}
    {%- for some in times | batch(1000) -%}
        {%- set literals = [] -%}
        {%- for text in some -%}{%- do literals.append('(' ~ loop.index0 ~ ', ' ~ sql_text(text) ~ ')') -%}{%- endfor -%}
        {%- set query = 'select min(place) from values ' ~ literals | join(', ') ~ ' as given (place, text) where ('
            ~ as_utc_timestamp('text') ~ ') is null' -%}
        {%- set wrong = run_query(query).rows[0][0] -%}
        {%- if wrong is not none -%}
            {%- set text = some[wrong | int] -%}
            {%- do setting_error(
                times[text],
                'is ' ~ text | tojson ~ ', which is not a valid time',
                'use a time such as 2026-01-31T12:00:00Z, or set another type'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro check_messagebox(last, is_rebuild) -%}
    {#- Stops the run if it would lose or fail to recognize messages that earlier runs have routed. A rebuild routes all of them again. -#}
    {%- if not execute or last is none or is_rebuild -%}{%- do return(none) -%}{%- endif -%}
    {%- if last.get('message_identity') != settings().message_identity -%}
        {%- do setting_error(
            'resequencer__message_identity',
            'is ' ~ settings().message_identity | tojson ~ ', but messages have been identified by '
            ~ (last.get('message_identity') or 'their position'),
            'restore the previous value, or run once with --full-refresh, which gives all messages new uids'
        ) -%}
    {%- endif -%}
    {%- do _check_no_load_is_unrouted(last) -%}
{%- endmacro %}

{% macro check_ordered_subscriptions(last, routed_to) -%}
    {#-
        An ordered subscription keeps its messages in the ledger, and any other in the MessageBox. So `ordered` cannot change once a
        subscription has messages. An ordered subscription can be removed only after the ledger has read all its messages.
    -#}
    {%- set box, versions = model_relation('resequencer__messagebox'), model_relation('resequencer__subscription_versions') -%}
    {%- if not execute or box is none or versions is none -%}{%- do return(none) -%}{%- endif -%}
    {%- set ordered, all = [], [] -%}
    {%- for one in subscription_definitions() -%}
        {%- do all.append(one.name) -%}
        {%- if one.is_ordered -%}{%- do ordered.append(one.name) -%}{%- endif -%}
    {%- endfor -%}
    {%- set is_ordered = 'coalesce(from_json(definition, ' ~ sql_text('is_ordered boolean') ~ ').is_ordered, false)' -%}
    {#- Uses the versions of the newest run. A rebuild routes by every version. -#}
    {%- set were = run_query(
        'select subscription, cast(max_by(' ~ is_ordered ~ ', version) as string) as was_ordered,'
        ~ ' cast(max(' ~ is_ordered ~ ') as string) as was_once, cast(min(' ~ is_ordered ~ ') as string) as was_always from ' ~ versions
        ~ ' where valid_from_run <= ' ~ (last or {}).get('run', 0) ~ ' group by subscription having was_once = "true"'
        ~ (' or subscription in ' ~ sql_texts(ordered) if ordered)
    ).rows -%}
    {%- set is_judged_again = is_full_refresh() and settings().route_by == 'newest' -%}
    {%- for name, was_ordered, was_once, was_always in were if name in all and not is_judged_again -%}
        {%- set versions_used = [was_once, was_always] if is_full_refresh() else [was_ordered] -%}
        {%- set is_other = versions_used | reject('equalto', 'true' if name in ordered else 'false') | list | length > 0 -%}
        {%- if is_other and run_query(
            'select 1 from ' ~ box ~ " where disposition = 'reference' and subscription = " ~ sql_text(name) ~ ' limit 1'
        ).rows -%}
            {%- do setting_error(
                'resequencer__subscriptions ' ~ name ~ '.ordered',
                'is ' ~ ('new' if name in ordered else 'removed') ~ ', but messages have already been routed to this subscription',
                'restore it and add another subscription with a new name, or run with --full-refresh and resequencer__route_by:'
                ' newest, which routes all history by the current subscriptions'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- for name, was_ordered, _, _ in were if was_ordered == 'true' and name not in all and not is_full_refresh() -%}
        {%- if run_query(
            'select 1 from ' ~ box ~ ' where ' ~ is_queue_entry() ~ ' and batch_group > ' ~ (routed_to or 0) ~ ' and batch_id > '
            ~ (routed_to or 0) ~ ' and subscription = ' ~ sql_text(name) ~ ' limit 1'
        ).rows -%}
            {%- do setting_error(
                'resequencer__subscriptions',
                'no longer has the ordered subscription ' ~ name ~ ', and some of its messages are not in the ledger yet',
                'restore it for one run, and then remove it'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro warn_of_missing_deliveries(subscriptions) -%}
    {#-
        Warns about subscriptions that wait for outcomes although none are configured, so their queues only grow. For an ordered
        subscription this is an error (_delivery_setting).
    -#}
    {%- set waiting = subscriptions | rejectattr('is_ordered') | selectattr('delivery', 'equalto', 'acknowledged')
        | map(attribute='name') | list -%}
    {%- if waiting and settings().deliveries is none -%}
        {%- do exceptions.warn(
            'resequencer__subscriptions ' ~ waiting[0] ~ '.delivery is acknowledged'
            ~ (' (also in ' ~ (waiting | length - 1) ~ ' more' if waiting | length > 1)
            ~ ', but no delivery outcomes are configured, so routed messages stay in the queue. Fix: set resequencer__deliveries,'
            ' or remove delivery.'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_no_load_is_unrouted(last) -%}
    {#- The MessageBox cannot route a row below its cursor, so such a row stops the run. `last` is its newest batch. -#}
    {%- if settings().arrivals_relation is none or last.get('arrivals_to') is none -%}{%- do return(none) -%}{%- endif -%}
    {%- set first -%}
        select cast(if(min(batch.number) > 1, min(batch.arrivals_from) + 1, null) as string)
        from {{ messagebox_relation() }} where disposition = 'batch'
    {%- endset -%}
    {%- set limits = [fromjson(run_query(first).rows[0][0] or 'null'), position_below(last.arrivals_to, lookback_distance())] -%}
    {%- set batch = {'highest': last.arrivals_to, 'lowest': (limits | reject('none') | list or [none]) | max} -%}
    {%- set with_surplus -%}
        select intake from ({{ present_and_read_rows(batch, routed_positions()) }}) group by intake having sum(counted) > 0
    {%- endset -%}
    {#- Equal rows have one place, so a surplus alone proves nothing. -#}
    {%- set records = readable_relation('stg_resequencer__records') -%}
    {%- set judged_to = (previous_batch(model_relation('resequencer__ledger')) or {}).get('arrivals_to') -%}
    {%- set unrouted -%}
        select count(*) from {{ records }}
        left anti join ({{ routed_positions() }}) using (intake, place)
        where intake in ({{ with_surplus }}) and (undecodable is null and arrived_at is not null or intake <= {{ judged_to | tojson }})
    {%- endset -%}
    {%- set count = [
        run_query(unrouted).rows[0][0] | int if records and run_query(with_surplus ~ ' limit 1').rows else 0,
        rows_at_cursor(last.arrivals_to) - last.get('newest_count', 2 ** 63),
    ] | max -%}
    {%- if count > 0 -%}
        {%- do setting_error(
            'resequencer__arrivals_cursor',
            'is ' ~ settings().arrivals_cursor ~ ', and ' ~ count ~ ' rows of ' ~ settings().arrivals_relation
            ~ ' have arrived with a value that the previous run had already reached',
            'use a column that is greater in every later row, as resequencer__subscriptions requires.'
            ' Run with --full-refresh to route these rows, or set resequencer__arrivals_lookback: 0 to skip older loads'
        ) -%}
    {%- endif -%}
{%- endmacro %}

{% macro routed_positions() -%}
    {#- A query with the position of each input row that the MessageBox has read. Only the ledger has the unreadable ones. -#}
    select intake, place from {{ messagebox_relation() }} where disposition in ('reference', 'unroutable', 'after_clock')
    union
    select intake, place from {{ ledger_relation(for_rebuild=true) }} where disposition = 'failure'
{%- endmacro %}
