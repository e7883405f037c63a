{% macro check_variable_names() -%}
    {#-
        Warns if a variable looks like a misspelled setting. In --vars, an unknown name with our prefix stops the run. Only the
        sparksession adapter can list the variables of dbt_project.yml.
    -#}
    {%- set known = known_settings() -%}
    {%- set of_project = adapter.project_variable_names() if execute and adapter.type() == 'sparksession' else [] -%}
    {%- for place, names in {'--vars': invocation_args_dict.get('vars', {}), 'dbt_project.yml: vars': of_project}.items() -%}
        {%- for name in names if name not in known -%}
            {%- set respelled = modules.re.sub('^resequencer[_.-]*', 'resequencer__', name | string | lower) -%}
            {%- if place == '--vars' and (name | string).startswith('resequencer__') -%}
                {%- do unknown_name_error(place, name, known) -%}
            {%- elif execute and ((name | string | lower).startswith('resequencer__') or respelled in known) -%}
                {%- set nearest = nearest_name(respelled, known) -%}
                {%- do exceptions.warn(
                    place ~ ' has the unknown setting ' ~ name ~ ', which is ignored.' ~ (' Did you mean ' ~ nearest ~ '?' if nearest)
                ) -%}
            {%- endif -%}
        {%- endfor -%}
    {%- endfor -%}
{%- endmacro %}

{% macro unknown_name_error(setting, name, candidates) -%}
    {#-
        Stops the run for an unknown name. For a ruleset field of another system, the error gives our name. For a field of restart, it shows
        where the field belongs. Otherwise it suggests the most similar name. From a long list of candidates it shows the nearest three, or
        none if no name is similar.
    -#}
    {%- set of_restart = settings_table().restart -%}
    {%- set elsewhere = _field_names_of_other_systems().get(modules.re.sub('[_\\W]', '', name | string | lower)) -%}
    {%- set problem = 'has an unknown field ' ~ name -%}
    {%- if name in of_restart and 'restart' in candidates -%}
        {%- set example = name ~ ': ' ~ of_restart[name].example -%}
        {%- do setting_error(setting, problem ~ ', which belongs under restart', 'write restart: {' ~ example ~ '}') -%}
    {%- elif elsewhere and 'bake_time' in candidates -%}
        {%- do setting_error(setting, problem ~ '; ' ~ elsewhere['from'] ~ ' has a different name here', 'use ' ~ elsewhere.here) -%}
    {%- endif -%}

    {%- set hint, full_list = did_you_mean(name, candidates), '. See ' ~ manual_page('reference/settings') ~ ' for the full list' -%}
    {%- if candidates | length < 8 -%}
        {%- set shown = candidates | join(', ') -%}
    {%- elif hint -%}
        {%- set shown = nearest_names(name, candidates)[:3] | join(', ', attribute='name') ~ full_list -%}
    {%- else -%}
        {%- set shown = 'the ' ~ candidates | length ~ ' valid names' ~ full_list -%}
    {%- endif -%}
    {%- do setting_error(setting, problem ~ hint, 'use one of ' ~ shown) -%}
{%- endmacro %}

{% macro _field_names_of_other_systems() -%}
    {#-
        The names of ruleset fields in QBroker's SortNode, BizTalk and Azure Service Bus: lowercase name -> {here, from}. Names that differ
        only in spelling (BakeTime) are found by `nearest_name`.
    -#}
    {%- set names = {
        "SortNode's": {
            'JMSPropertyGroup': "match.properties, as in match: {properties: [{region: '^eu'}]}",
            'XJMSPropertyGroup': "match.not_properties, as in match: {not_properties: [{region: '^test'}]}",
            'PatternGroup': 'match.body, as in match: {body: [[order]]}',
            'XPatternGroup': 'match.not_body, as in match: {not_body: [[test]]}',
            'PreferredOutLink': 'outlink', 'RuleType': 'type', 'KeyTemplate': "key, as in key: '##Count##'", 'SortKeyType': 'key_type',
            'IDTemplate': 'id', 'SortReversed': 'order, as in order: descending', 'XAMode': 'acknowledge: on_exit (1) or on_hold (0)',
            'DisplayMask': 'mask',
            'OutLink': 'outlets',
            'StringProperty': 'set_properties, or summary to choose which properties are shown',
            'FormatterArgument': 'format',
        },
        "Service Bus's": {
            'MaxDeliveryCount': 'max_attempts', 'DeadLetteringOnMessageExpiration': 'on_failure, as in on_failure: dead_letter',
            'EnableDeadLetteringOnMessageExpiration': 'on_failure, as in on_failure: dead_letter',
            'DuplicateDetectionHistoryTimeWindow': 'unique_ids', 'RequiresDuplicateDetection': 'unique_ids, as in unique_ids: 10m',
            'SessionId': "group_by, as in group_by: '##sequence_id##', and map sequence_id in resequencer__columns",
            'RequiresSession': 'no field for this, because every message belongs to a sequence (group_by)',
            'ForwardTo': 'the separate setting resequencer__forwarding',
            'AutoDeleteOnIdle': 'expire_after', 'SessionIdleTimeout': 'expire_after',
            'LockDuration': 'the lease of a processor (' ~ manual_page('optional/processors') ~ ')',
        },
        "BizTalk's": {
            'SequenceID': "group_by, as in group_by: '##sequence_id##', and map sequence_id in resequencer__columns",
            'SequenceNumber': "key, as in key: '##sequence_number##', and map sequence_number in resequencer__columns",
            'LastMessageInSequence': 'is_last in resequencer__columns', 'IsLastFragment': 'is_last in resequencer__columns',
            'RetryCount': 'max_attempts, set to RetryCount plus 1', 'RetryInterval': 'retry_after',
            'OrderedDelivery': 'key_type, as in key_type: arrival', 'StopSendingOnFailure': 'on_failure, as in on_failure: suspend',
        },
    } -%}
    {%- set known = {} -%}
    {%- for system in names -%}
        {%- for name in names[system] -%}
            {%- do known.update({name | lower: {'here': names[system][name], 'from': system ~ ' ' ~ name}}) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(known) -%}
{%- endmacro %}
