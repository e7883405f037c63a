{% macro outlets_setting(setting, value, rule) -%}
    {#- Custom names for the four outlets: {outlet: name}. -#}
    {%- set outlets = dict(zip(rule.names, rule.names)) -%}
    {%- if value is none -%}
        {%- do return(outlets) -%}
    {%- endif -%}
    {%- if value is not mapping -%}
        {%- do setting_error(
            setting, 'is not a mapping', 'map each outlet to a custom name, such as {released: file, bypass: discarded}'
        ) -%}
    {%- endif -%}
    {%- for outlet in value -%}
        {%- if outlet not in outlets -%}
            {%- do unknown_name_error(setting, outlet, outlets | list) -%}
        {%- endif -%}
        {%- do outlets.update({outlet: name_setting(setting ~ '.' ~ outlet, value[outlet])}) -%}
    {%- endfor -%}
    {%- do return(outlets) -%}
{%- endmacro %}

{% macro outlink_setting(setting, entry, outlets) -%}
    {#-
        The outlet that a ruleset's messages go straight to, or none. It is `bypass` or `nohit`, or their custom name in `outlets`. Only
        ordered messages can be `released`, and a `failure` needs a reason.
    -#}
    {%- set value = entry.get('outlink') -%}
    {%- if value is none -%}
        {%- if 'outlink' in entry -%}
            {%- do setting_error(setting ~ '.outlink', 'is empty', 'use bypass or nohit, or remove it to order the messages') -%}
        {%- endif -%}
        {%- do return(none) -%}
    {%- endif -%}
    {%- set found = [] -%}
    {%- for outlet in ['bypass', 'nohit', 'released', 'failure'] if value in [outlet, outlets[outlet]] -%}
        {%- do found.append(outlet) -%}
    {%- endfor -%}
    {%- if value is not string or (found and found[0] not in ['bypass', 'nohit']) -%}
        {%- do setting_error(
            setting ~ '.outlink',
            'is ' ~ value | tojson ~ (', the outlet ' ~ found[0] if found else ''),
            'use bypass or nohit, or the name that outlets gives to one of them. To have messages ordered and released, remove outlink'
        ) -%}
    {%- elif not found -%}
        {%- set names = ['bypass', 'nohit', outlets.bypass, outlets.nohit] | unique | list -%}
        {%- set nearest = nearest_name(value, names) -%}
        {%- do setting_error(
            setting ~ '.outlink',
            'is ' ~ value | tojson ~ ', which is not an outlet' ~ ('; did you mean ' ~ nearest ~ '?' if nearest else ''),
            'use one of ' ~ names | join(', ') ~ ', or define the name in outlets, such as {bypass: ' ~ value ~ '}'
        ) -%}
    {%- endif -%}
    {%- set allowed = ['name', 'match', 'outlink', 'max_ahead', 'acknowledge', 'summary', 'mask', 'outlets', 'capacity', 'partition'] -%}
    {%- for field in entry if field not in allowed -%}
        {%- do setting_error(
            setting ~ '.' ~ field,
            'is set together with outlink, but messages that go straight to an outlet are neither ordered nor released',
            'remove it, or remove outlink'
        ) -%}
    {%- endfor -%}
    {%- do return(found[0]) -%}
{%- endmacro %}

{% macro capacity_setting(setting, value, rule) -%}
    {#- How many messages a run hands over per outlet: {outlet: number}. A single number applies to `released`. -#}
    {%- if value is none -%}
        {%- do return({}) -%}
    {%- endif -%}
    {%- if value is not mapping -%}
        {%- do return({'released': integer_setting(setting, value, rule)}) -%}
    {%- endif -%}
    {%- set capacity = {} -%}
    {%- for outlet in value -%}
        {%- if outlet not in rule.names -%}
            {%- do unknown_name_error(setting, outlet, rule.names) -%}
        {%- endif -%}
        {%- do capacity.update({outlet: integer_setting(setting ~ '.' ~ outlet, value[outlet], rule)}) -%}
    {%- endfor -%}
    {%- do return(capacity) -%}
{%- endmacro %}

{% macro check_outlets(setting, rulesets) -%}
    {#-
        Checks rulesets that share an outlet. An outlet has one capacity, and its partitions must leave room for the rulesets without one.
        The rulesets of an order group must share an outlet, or the order would be lost there.
    -#}
    {%- set capacities = {} -%}
    {%- set groups = {} -%}
    {%- for ruleset in rulesets -%}
        {%- set name = setting ~ ' ' ~ ruleset.name -%}
        {%- for outlet in ruleset.capacity -%}
            {%- set first = capacities.setdefault(ruleset.outlets[outlet], ruleset) -%}
            {%- for other in first.outlets
                if first.outlets[other] == ruleset.outlets[outlet] and other in first.capacity
                and first.capacity[other] != ruleset.capacity[outlet] -%}
                {%- do setting_error(
                    name ~ '.capacity',
                    'of the outlet ' ~ ruleset.outlets[outlet] ~ ' differs from that in ' ~ first.name,
                    'use the same capacity in every ruleset of that outlet, or set it in only one of them'
                ) -%}
            {%- endfor -%}
        {%- endfor -%}
        {%- if ruleset.outlink is none -%}
            {%- set first = groups.setdefault(ruleset.order_group, ruleset) -%}
            {%- if ruleset.outlets.released != first.outlets.released -%}
                {%- do setting_error(
                    name ~ '.outlets.released',
                    'differs from that of ' ~ first.name ~ ', which is in the same order_group ' ~ ruleset.order_group,
                    'use the same value in every ruleset of the order_group, because its messages are released together'
                ) -%}
            {%- elif ruleset.partition.released != first.partition.released -%}
                {%- do setting_error(
                    name ~ '.partition',
                    'differs from that of ' ~ first.name ~ ', which is in the same order_group ' ~ ruleset.order_group,
                    'use the same value in every ruleset of the order_group, because its messages are released together'
                ) -%}
            {%- endif -%}
        {%- endif -%}
    {%- endfor -%}

    {%- set free = {} -%}
    {%- set queues = [] -%}
    {%- for ruleset in rulesets -%}
        {%- for outlet in ruleset.partition -%}
            {%- set name = ruleset.outlets[outlet] -%}
            {%- set capacity = _outlet_capacity(capacities, name) -%}
            {%- if capacity is none -%}
                {%- do setting_error(
                    setting ~ ' ' ~ ruleset.name ~ '.partition',
                    'is a share of the outlet ' ~ name ~ ', which has no capacity',
                    'remove it, or set a capacity for the outlet'
                ) -%}
            {%- endif -%}
            {%- if partition_queue(ruleset, outlet) not in queues -%}
                {%- do queues.append(partition_queue(ruleset, outlet)) -%}
                {%- do free.update({name: free.get(name, capacity) - ruleset.partition[outlet]}) -%}
            {%- endif -%}
            {%- if free[name] < 0 -%}
                {%- do setting_error(
                    setting ~ ' ' ~ ruleset.name ~ '.partition',
                    'exceeds the remaining capacity of the outlet ' ~ name ~ ', ' ~ capacity,
                    'lower the partitions until their sum fits the capacity'
                ) -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- for ruleset in rulesets -%}
        {%- for outlet in ruleset.outlets
            if free.get(ruleset.outlets[outlet]) == 0 and outlet not in ruleset.partition
            and outlet in ([ruleset.outlink] if ruleset.outlink else ['released', 'bypass', 'failure']) -%}
            {%- do setting_error(
                setting ~ ' ' ~ ruleset.name,
                'leads to the outlet ' ~ ruleset.outlets[outlet] ~ ', but the partitions of other rulesets use all of its capacity',
                'give it its own partition of ' ~ outlet ~ ', raise the capacity, or use another name in outlets'
            ) -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _outlet_capacity(rulesets, name) -%}
    {#- The capacity of the named outlet, or none. `rulesets` maps each outlet name to a ruleset that sets its capacity. -#}
    {%- set ruleset = rulesets.get(name) -%}
    {%- for outlet in ruleset.outlets if ruleset is not none and ruleset.outlets[outlet] == name and outlet in ruleset.capacity -%}
        {%- do return(ruleset.capacity[outlet]) -%}
    {%- endfor -%}
    {%- do return(none) -%}
{%- endmacro %}

{% macro partition_queue(ruleset, verdict) -%}
    {#-
        The owner of an outlet's partition: the order_group for ordered messages, because they are released together, and otherwise the
        ruleset.
    -#}
    {%- do return(ruleset.outlets[verdict] ~ ' ' ~ verdict ~ ' ' ~ (ruleset.order_group if verdict == 'released' else ruleset.name)) -%}
{%- endmacro %}
