{% macro rulesets_setting(value, setting='resequencer__rulesets') -%}
    {#- The checked rulesets with their defaults. Without a list, one ruleset takes all messages. `setting` names the list in errors. -#}
    {%- set rule = settings_table().settings.resequencer__rulesets -%}
    {%- set entries = named_entries(setting, [{'name': 'default'}] if value is none else value, rule) -%}
    {%- set rulesets, first_of_group = [], {} -%}
    {%- for place, entry in entries.items() -%}
        {%- set ruleset = _ruleset_setting(place, entry, rule.fields) -%}
        {%- if ruleset.outlink is none -%}
            {%- set first, its_entry = first_of_group.setdefault(ruleset.order_group, (ruleset, entry)) -%}
            {%- for name, field in rule.fields.items() if field.shared and entry.get(name) != its_entry.get(name) -%}
                {%- do check_agreement(place ~ '.' ~ name, ruleset, first, field.gives or [field.get('as', name)]) -%}
            {%- endfor -%}
        {%- endif -%}
        {%- do rulesets.append(ruleset) -%}
    {%- endfor -%}
    {%- do _check_claims(setting, rulesets) -%}
    {%- do check_outlets(setting, rulesets) -%}
    {%- do return(rulesets) -%}
{%- endmacro %}

{% macro check_agreement(setting, ruleset, first, keys) -%}
    {#- The rulesets of an order group share one threshold and one outlet. Stops the run if two differ in a key, such as mode.bake_us. -#}
    {%- for key in keys -%}
        {%- set own, other = [ruleset, first] | map(attribute=key, default='') -%}
        {%- if own != other -%}
            {%- do setting_error(
                setting,
                'differs from that of ' ~ first.name ~ ', which is in the same order_group ' ~ ruleset.order_group,
                'use the same value in every such ruleset of the order_group'
            ) -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _ruleset_setting(setting, entry, rules) -%}
    {#- One ruleset: its fields as settings_table stores them, and the keys that follow from several fields. -#}
    {%- set fields = checked_fields(setting, entry, rules) -%}
    {%- if fields.key | length > 2 -%}
        {%- do refuse_value(setting ~ '.key', entry.key, 'one template, or a list of two for a key of two parts') -%}
    {%- endif -%}
    {%- do check_ruleset_combinations(setting, entry, fields) -%}
    {%- if fields.key_type == 'arrival' -%}
        {%- do fields.update(key=['##arrived_at##']) -%}
    {%- endif -%}
    {%- do _check_stand_in(setting ~ '.stand_in', fields.stand_in) -%}
    {%- do _check_format(setting ~ '.format', fields['format']) -%}

    {#- A stored hash covers the text of a ruleset (_record_settings_hash), so these keys keep their order. -#}
    {%- set ruleset = {}.fromkeys([
        'name', 'order_group', 'match', 'key', 'group_by', 'key_type', 'mode', 'claim', 'start', 'step', 'advice', 'stand_in', 'outlink',
        'time_pattern', 'key_substitution', 'max_ahead_us', 'set_properties', 'format', 'acknowledge', 'summary', 'mask', 'outlets',
        'capacity', 'partition',
    ]) -%}
    {%- do ruleset.update(stored_fields(fields, rules)) -%}
    {%- do ruleset.update(
        order_group=fields.order_group or fields.name,
        key=fields.key,
        key_substitution=((fields.key_substitution or [none]) * 2)[:fields.key | length],
        mode=mode_setting(setting, entry, fields),
        claim={'is_claim': fields.type == 'claim', 'id': fields.id, 'time_to_live_us': none},
        advice={},
        assumes_start=entry.get('start') is none and fields.key_type == 'sequence' and fields.order[0] == 'ascending',
    ) -%}
    {%- if ruleset.claim.is_claim -%}
        {%- do ruleset.claim.update(time_to_live_us=fields.time_to_live) -%}
    {%- endif -%}
    {%- if fields.outlink is not none -%}
        {%- do ruleset.update(outlink=outlink_setting(setting, entry, fields.outlets, rules)) -%}
    {%- endif -%}
    {%- for name in advice_field_names() -%}
        {%- do ruleset.advice.update({name: fields[name]}) -%}
    {%- endfor -%}
    {%- do return(ruleset) -%}
{%- endmacro %}

{% macro _check_stand_in(setting, stand_in) -%}
    {#- A missing message has only a sequence and a number. -#}
    {%- for text in [stand_in.body or ''] + (stand_in.properties or {}).values() | list -%}
        {%- for name in modules.re.findall('##([^#]+)##', text) if name not in ['sequence_id', 'sequence_number'] -%}
            {%- do setting_error(
                setting,
                'names ' ~ name ~ ', which a missing message does not have',
                'use text with no placeholders other than ##sequence_id## and ##sequence_number##'
            ) -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_format(setting, operations) -%}
    {%- for operation in operations -%}
        {%- set place = setting ~ '[' ~ loop.index0 ~ ']' -%}
        {%- if operation.field in canonical_columns() and operation.field not in ['body', 'message_type'] -%}
            {%- set form = 'body, message_type or the name of a property. The other columns identify the message and cannot be changed' -%}
            {%- do refuse_value(place ~ '.field', operation.field, form) -%}
        {%- elif operation.template is none and not operation.substitutions -%}
            {%- do setting_error(place, 'has neither template nor substitution', 'add a template, a substitution or both') -%}
        {%- endif -%}
    {%- endfor -%}
{%- endmacro %}

{% macro _check_claims(setting, rulesets) -%}
    {#- A claim ruleset needs other rulesets to claim from. Any claim ruleset of the group can claim a message, so they must agree. -#}
    {%- for ruleset in rulesets if ruleset.claim.is_claim -%}
        {%- set place = setting ~ ' ' ~ ruleset.name -%}
        {%- set group = rulesets | selectattr('order_group', 'equalto', ruleset.order_group) | selectattr('outlink', 'none') | list -%}
        {%- if not group | rejectattr('claim.is_claim') | list -%}
            {%- do setting_error(
                place ~ '.order_group',
                'has only claim rulesets, so no message could be claimed',
                'use the order_group of the rulesets whose messages are claimed. By default that is their name'
            ) -%}
        {%- elif ruleset.mode.reopens -%}
            {%- do setting_error(
                place ~ '.reopen',
                'is set in an order_group with claims, but a claim does not name an epoch',
                'remove it from every ruleset of the order_group ' ~ ruleset.order_group
            ) -%}
        {%- endif -%}
        {%- set first = group | selectattr('claim.is_claim') | first -%}
        {%- do check_agreement(place ~ '.time_to_live', ruleset, first, ['claim.time_to_live_us']) -%}
    {%- endfor -%}
{%- endmacro %}
