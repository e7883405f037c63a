{% macro kafka_options(landing) -%}
    {#- The options of a Kafka landing with our defaults, as text. Names are in lower case, because Spark ignores their case. -#}
    {%- set options = {'kafka.isolation.level': 'read_committed', 'startingoffsetsbytimestampstrategy': 'latest'} -%}
    {%- for name, value in landing.options.items() -%}
        {%- do options.update({name | lower: value if value is string else value | tojson}) -%}
    {%- endfor -%}
    {%- set level, since = options['kafka.isolation.level'] | trim | lower, options.get('startingtimestamp') -%}
    {%- if level not in ['read_committed', 'read_uncommitted'] -%}
        {%- do setting_error(
            landing.setting ~ '.options.kafka.isolation.level', 'is ' ~ level | tojson, 'use read_committed or read_uncommitted'
        ) -%}
    {%- endif -%}
    {%- if since is not none and not modules.re.fullmatch('[0-9]{1,18}', since) -%}
        {%- do setting_error(landing.setting ~ '.options.startingTimestamp', 'is ' ~ since | tojson, 'use milliseconds since 1970') -%}
    {%- endif -%}
    {%- do options.update({'kafka.isolation.level': level}) -%}
    {#- Kafka refuses a limit for a call that is below the limit for one request, which is 30 seconds by default. -#}
    {%- if options.get('kafka.default.api.timeout.ms', '') | int(30000) < 30000 -%}
        {%- do options.setdefault('kafka.request.timeout.ms', options['kafka.default.api.timeout.ms']) -%}
    {%- endif -%}
    {%- do return(options) -%}
{%- endmacro %}
