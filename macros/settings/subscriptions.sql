{% macro subscriptions_setting(value) -%}
    {#-
        Returns none, a list of `_subscription_setting` results, or the result of `input_setting` if a table or files hold the
        subscriptions. `subscription_definitions` then reads them.
    -#}
    {%- set setting = 'resequencer__subscriptions' -%}
    {%- if value is none -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- if value is mapping and ('relation' in value or 'path' in value or 'format' in value) -%}
        {%- set input = input_setting(setting, value) -%}
        {%- if input.schema is defined and input.schema is not none -%}
            {%- do setting_error(setting ~ '.schema', 'is set', 'remove it, because the files define the columns') -%}
        {%- endif -%}
        {%- do return(input) -%}
    {%- endif -%}
    {%- do return(_subscription_list(setting, value)) -%}
{%- endmacro %}

{% macro _subscription_list(setting, value) -%}
    {#- A list of subscriptions, each as `_subscription_setting` gives it. -#}
    {%- if value is string or value is mapping or value is not iterable -%}
        {%- do setting_error(
            setting,
            'is not a list of subscriptions',
            'use a list such as [{name: orders, match: {message_type: order}}], {format, path} for files, {relation} for a table, or [] for'
            ' no subscriptions'
        ) -%}
    {%- endif -%}
    {%- set subscriptions, table = [], settings_table() -%}
    {%- set names = {} -%}
    {%- for entry in value -%}
        {%- set subscription = _subscription_setting(setting ~ '[' ~ loop.index0 ~ ']', entry, table) -%}
        {%- if subscription.name in names -%}
            {%- do setting_error(
                setting ~ '[' ~ loop.index0 ~ '].name',
                'is ' ~ subscription.name | tojson ~ ', which another subscription has',
                'use a unique name'
            ) -%}
        {%- endif -%}
        {%- do names.update({subscription.name: true}) -%}
        {%- do subscriptions.append(subscription) -%}
    {%- endfor -%}
    {%- set filters = subscriptions | rejectattr('filter', 'none') | list | length -%}
    {%- if filters > 100 -%}
        {%- do setting_error(
            setting,
            'has ' ~ filters ~ ' filters, and each filter is evaluated for every message',
            'use a filter in at most 100 subscriptions, and use match, which is indexed, in the others'
        ) -%}
    {%- endif -%}
    {%- do return(subscriptions) -%}
{%- endmacro %}

{% macro _subscription_setting(setting, entry, table) -%}
    {#-
        One checked subscription with its defaults. Every key is present. `setting` names it in errors until its own name is known.
          name, service, class, host, kind, status, correlate, once, delivery, priority, on_unenlist
                               as configured
          groups               lists of predicates (`predicates_setting`); a message matches if all predicates of any list hold;
                               [[]] matches all
          is_unrouted          whether it takes the messages that no other subscription matches; groups is then [[]]
          filter               a Service Bus filter, or none; with a filter, groups is []
          is_ordered, ordered  whether its messages are ordered, and the ruleset fields for that
    -#}
    {%- if entry is not mapping -%}
        {%- do setting_error(setting, 'is not a mapping', 'use a subscription such as {name: orders, match: {message_type: order}}') -%}
    {%- endif -%}
    {%- set name = entry.get('name') -%}
    {%- if name is not string or not modules.re.fullmatch('[A-Za-z0-9_.:-]{1,200}', name) -%}
        {%- do setting_error(
            setting ~ '.name',
            'is missing' if name is none else 'is ' ~ name | string | tojson,
            'use letters from a to z, digits and any of _ . : -'
        ) -%}
    {%- endif -%}
    {%- set place = setting.split('[')[0] ~ ' ' ~ name -%}
    {%- set subscription = {
        'name': name, 'service': name, 'class': 'send_port', 'host': 'default', 'kind': 'activation', 'status': 'started',
        'delivery': 'unacknowledged', 'priority': 5, 'on_unenlist': 'keep', 'is_ordered': false, 'ordered': none,
    } -%}
    {%- set fields = table.subscription -%}
    {%- for field, given in entry.items() -%}
        {%- if field not in fields -%}
            {%- do unknown_name_error(place, field, fields | list) -%}
        {%- elif given is none -%}
            {#- An empty field counts as not set. -#}
        {%- elif fields[field].kind == 'choice' -%}
            {%- do subscription.update({field: choice_setting(place ~ '.' ~ field, given, fields[field].choices)}) -%}
        {%- elif field in ['service', 'class', 'host'] -%}
            {%- do subscription.update({field: name_setting(place ~ '.' ~ field, given)}) -%}
        {%- elif field == 'priority' -%}
            {%- do subscription.update({field: integer_setting(place ~ '.priority', given, fields.priority)}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- set is_instance = subscription.kind == 'instance' -%}
    {%- set correlate = [] if entry.get('correlate') is none else _correlate_setting(place ~ '.correlate', entry.correlate) -%}
    {%- set once = entry.get('once') is not none and boolean_setting(place ~ '.once', entry.once) -%}
    {%- if is_instance and not correlate -%}
        {%- do setting_error(
            place ~ '.correlate',
            'is not set, but kind: instance needs it',
            'list the properties to correlate by, such as [order_id], or set kind: activation'
        ) -%}
    {%- endif -%}
    {%- if once and not is_instance -%}
        {%- do setting_error(
            place ~ '.once',
            'is true without kind: instance',
            'remove it, or set kind: instance to end the subscription after its first message'
        ) -%}
    {%- endif -%}
    {%- do subscription.update({'correlate': correlate, 'once': once}) -%}
    {%- if entry.get('ordered') is not none -%}
        {%- do subscription.update(_ordered_setting(place, entry, subscription, table)) -%}
    {%- endif -%}
    {%- do subscription.update(subscription_match_setting(place, entry, subscription, fields)) -%}
    {%- do return(subscription) -%}
{%- endmacro %}

{% macro read_subscriptions(input) -%}
    {#-
        Reads subscriptions from a table or files, one per row, sorted by name. Null columns are omitted. `match`, `correlate` and `ordered`
        hold JSON. In CSV, a quote inside quotes is doubled (RFC 4180).
    -#}
    {%- if input.relation is not none -%}
        {%- set source = input.relation -%}
    {%- else -%}
        {%- set options = {'mode': 'FAILFAST'} -%}
        {%- if input.format == 'csv' -%}{%- do options.update({'header': 'true', 'escape': '"'}) -%}{%- endif -%}
        {%- for option in input.options -%}{%- do options.update({option | lower: input.options[option]}) -%}{%- endfor -%}
        {%- set texts = [] -%}
        {%- for option in options -%}{%- do texts.append(option ~ ' ' ~ option_literal(input, option, options[option])) -%}{%- endfor -%}
        {%- set source = input.format ~ '.`' ~ input.path.replace('`', '``') ~ '` with (' ~ texts | join(', ') ~ ')' -%}
    {%- endif -%}
    {%- set place = input.setting ~ ('.path' if input.relation is none else '.relation') -%}
    {%- set problem = query_error('select name from ' ~ source) -%}
    {%- if problem is not none -%}
        {%- do setting_error(
            place, 'cannot be read: ' ~ problem, 'use an existing table, view, folder, file or glob that has the column name'
        ) -%}
    {%- endif -%}
    {%- set entries = [] -%}
    {%- for row in run_query('select to_json(struct(*)) from ' ~ source ~ ' order by name').rows -%}
        {%- set entry = fromjson(row[0]) -%}
        {%- for field in ['match', 'correlate', 'ordered'] if field in entry and entry[field] not in ['all', 'unrouted'] -%}
            {%- set given = entry[field] -%}
            {#- Spark merges the objects of a column into one type, which can change their values. -#}
            {%- set value = fromjson(given) if given is string else given if field == 'correlate' else none -%}
            {%- if value is none or value is string -%}
                {%- do setting_error(
                    input.setting ~ ' ' ~ entry.name ~ '.' ~ field,
                    'is ' ~ given | tojson ~ ', which is not valid JSON',
                    'write it as a JSON string' ~ (', such as [{"amount": {"ge": 1000}}], or use all or unrouted' if field == 'match')
                ) -%}
            {%- endif -%}
            {%- do entry.update({field: value}) -%}
        {%- endfor -%}
        {%- do entries.append(entry) -%}
    {%- endfor -%}
    {%- do return(_subscription_list(input.setting, entries)) -%}
{%- endmacro %}

{% macro _ordered_setting(setting, entry, subscription, table) -%}
    {#- How a subscription's messages are ordered: {is_ordered, ordered, delivery}. The fields are checked like those of a ruleset. -#}
    {%- set ordered = entry.ordered -%}
    {%- if ordered is not mapping -%}
        {%- do setting_error(
            setting ~ '.ordered',
            'is not a mapping',
            "use the fields of a ruleset, such as {key: '##n##', bake_time: 10m}, or {} for the defaults"
        ) -%}
    {%- endif -%}
    {%- set unlike = {
        'correlate': (subscription.correlate, 'remove it, because an ordered subscription has one instance per group (group_by)'),
        'kind': (subscription.kind == 'instance', 'use activation, or remove ordered'),
        'delivery': (entry.get('delivery') is not none, 'move it into ordered'),
        'on_unenlist': (
            entry.get('on_unenlist') == 'terminate',
            'use keep, or remove it. To end a sequence and its held messages, use the terminate action'
        ),
    } -%}
    {%- for field in unlike if unlike[field][0] -%}
        {%- do setting_error(setting ~ '.' ~ field, 'is set together with ordered', unlike[field][1]) -%}
    {%- endfor -%}
    {%- set why = table.subscription.ordered.without -%}
    {%- for field in why if field in ordered -%}
        {%- do setting_error(setting ~ '.ordered.' ~ field, 'is set', 'remove it, because ' ~ why[field]) -%}
    {%- endfor -%}
    {%- set fields = table.ruleset | reject('in', why) | list -%}
    {%- for field in ordered if field not in fields -%}
        {%- do unknown_name_error(setting ~ '.ordered', field, fields) -%}
    {%- endfor -%}
    {%- if ordered.get('type') == 'claim' -%}
        {%- do setting_error(
            setting ~ '.ordered.type', 'is claim', 'use sort, or remove it, because subscriptions do not support claims'
        ) -%}
    {%- endif -%}
    {%- do return({
        'is_ordered': true,
        'ordered': ordered,
        'delivery': 'unacknowledged' if ordered.get('delivery') is none else ordered.delivery,
    }) -%}
{%- endmacro %}

{% macro _correlate_setting(setting, value) -%}
    {#- The names of the properties whose values identify an instance. -#}
    {%- set names = [] -%}
    {%- for given in names_setting(setting, value) -%}
        {%- set name = routing_property(setting ~ '[' ~ loop.index0 ~ ']', given) -%}
        {%- if name in names -%}
            {%- do setting_error(
                setting ~ '[' ~ loop.index0 ~ ']', 'is ' ~ name | tojson ~ ' again', 'remove the duplicate name'
            ) -%}
        {%- endif -%}
        {%- do names.append(name) -%}
    {%- endfor -%}
    {%- do return(names) -%}
{%- endmacro %}

{% macro pipelines_setting(value, has_subscriptions=false) -%}
    {#-
        The receive pipelines, in order: {name, sources (a list of entities; none: any), promoted (the properties used for routing; none:
        all), message_type (SQL, or none)}. A message goes through the first pipeline that lists its entity.
    -#}
    {%- set setting = 'resequencer__pipelines' -%}
    {%- set example = '{name: XMLReceive, from: [edi], promote: [message_type, amount]}' -%}
    {%- if value is none -%}
        {%- do return([]) -%}
    {%- endif -%}
    {%- if value is string or value is mapping or value is not iterable -%}
        {%- do setting_error(
            setting,
            'is not a list of pipelines',
            'use a list such as [' ~ example ~ '], or remove it to route messages by all their properties'
        ) -%}
    {%- endif -%}
    {%- if not has_subscriptions -%}
        {%- do setting_error(
            setting,
            'has no effect without resequencer__subscriptions',
            'remove it, or set subscriptions, which are what messages are routed to'
        ) -%}
    {%- endif -%}
    {%- set fields = ['name', 'from', 'promote', 'message_type'] -%}
    {%- set pipelines = [] -%}
    {%- for entry in value -%}
        {%- set place = setting ~ '[' ~ loop.index0 ~ ']' -%}
        {%- if entry is not mapping -%}
            {%- do setting_error(place, 'is not a mapping', 'use a pipeline such as ' ~ example) -%}
        {%- endif -%}
        {%- set name = name_setting(place ~ '.name', entry.get('name')) -%}
        {%- if name in pipelines | map(attribute='name') -%}
            {%- do setting_error(place ~ '.name', 'is ' ~ name | tojson ~ ', which another pipeline has', 'use a unique name') -%}
        {%- endif -%}
        {%- set place = setting ~ ' ' ~ name -%}
        {%- for field in entry if field not in fields -%}
            {%- do unknown_name_error(place, field, fields) -%}
        {%- endfor -%}
        {%- set sources = [entry['from']] if entry.get('from') is string else entry.get('from') -%}
        {%- if 'from' in entry and (sources is mapping or sources is not iterable or not sources) -%}
            {%- do setting_error(
                place ~ '.from',
                'is ' ~ entry['from'] | tojson,
                'use an entity or a list of them, such as [ftp, edi], or remove it to use the pipeline for all entities'
            ) -%}
        {%- endif -%}
        {%- for source in sources or [] -%}
            {%- if source is not string or not source -%}
                {%- do setting_error(place ~ '.from[' ~ loop.index0 ~ ']', 'is ' ~ source | tojson, 'use the name of an entity') -%}
            {%- endif -%}
        {%- endfor -%}
        {%- set promote = 'all' if entry.get('promote') is none else entry.promote -%}
        {%- if promote is string -%}
            {%- do choice_setting(place ~ '.promote', promote, ['all', 'none']) -%}
        {%- endif -%}
        {%- set message_type = expand_macro_calls(expression_setting(place ~ '.message_type', entry.get('message_type'))) -%}
        {%- do pipelines.append({
            'name': name,
            'sources': sources,
            'promoted': {'all': none, 'none': []}[promote] if promote is string else names_setting(place ~ '.promote', promote),
            'message_type': message_type,
        }) -%}
    {%- endfor -%}
    {%- do return(pipelines) -%}
{%- endmacro %}

{% macro publisher_setting(value) -%}
    {#- The columns that describe a message's publisher: {spool column: SQL over the message's columns}. -#}
    {%- set setting = 'resequencer__publisher' -%}
    {%- set publisher = default_publisher_expressions() -%}
    {%- if value is not none and value is not mapping -%}
        {%- do setting_error(
            setting,
            'is not a mapping',
            "use SQL expressions over the columns of a message, such as {user_name: properties['UserName']}, for " ~ publisher | join(', ')
        ) -%}
    {%- endif -%}
    {%- for field in value or {} -%}
        {%- if field not in publisher -%}
            {%- do unknown_name_error(setting, field, publisher | list) -%}
        {%- endif -%}
        {%- if value[field] is not none -%}
            {%- do publisher.update({field: expression_setting(setting ~ '.' ~ field, value[field])}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do return(publisher) -%}
{%- endmacro %}

{% macro default_publisher_expressions() -%}
    {#- The default columns that describe a message's publisher: {spool column: SQL over the message's columns}. -#}
    {%- do return({
        'user_name': "properties['UserName']",
        'publishing_server': "properties['PublishingServer']",
        'originator_sid': "properties['OriginatorSID']",
        'originator_pid': "coalesce(properties['OriginatorPID'], 's-1-5-7')",
        'publisher': "coalesce(properties['publisher'], 'receive_port')",
    }) -%}
{%- endmacro %}
