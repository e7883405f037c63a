{% macro override_spark_conf(values, defaults={}, is_required=false) -%}
    {#-
        Changes session settings until `restore_spark_conf`, and returns the names of the changed ones. `defaults` apply only where the user
        has set no value. A setting that Spark refuses is skipped, unless it is required.
        The original values are saved in the session, so they survive a failed run.
    -#}
    {%- set wanted, changes = dict(defaults, **values), {} -%}
    {%- set found = _session_values(wanted | list) -%}
    {%- for name, value in wanted.items() -%}
        {%- set original = found.get('resequencer.own.' ~ name, found.get(name, 'unset')) -%}
        {%- if found.get(name, '') | lower != value | lower and (name in values or original == 'unset') -%}
            {%- do changes.update({name: [('resequencer.own.' ~ name, original), (name, value | string)]}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- do _set_spark_conf(changes.values(), is_required) -%}
    {%- do return(changes | list) -%}
{%- endmacro %}

{% macro restore_spark_conf(names=none, is_required=false) -%}
    {#- Restores settings that `override_spark_conf` has changed, by default all of them. -#}
    {%- set changes = [] -%}
    {%- for key, original in _session_values(names).items() if key.startswith('resequencer.own.') -%}
        {%- set name = key.removeprefix('resequencer.own.') -%}
        {%- do changes.append([(key, none), (name, none if original == 'unset' else original)]) if names is none or name in names -%}
    {%- endfor -%}
    {%- do _set_spark_conf(changes, is_required) -%}
{%- endmacro %}

{% macro spark_conf(name) -%}
    {#- The value of a setting of the Spark session, or none. -#}
    {%- set found = adapter.session_setting(name) if has_session() else run_query('set ' ~ name).rows[0][1] -%}
    {%- do return(found if found != '<undefined>' else none) -%}
{%- endmacro %}

{% macro _session_values(names) -%}
    {#- The settings that the session has a value for: at least those of `names` and their saved originals. -#}
    {%- if names is none or not has_session() -%}
        {%- do return(dict(run_query('set').rows | map('list'))) -%}
    {%- endif -%}
    {%- set found = {} -%}
    {%- for name in names -%}
        {%- for key in [name, 'resequencer.own.' ~ name] -%}{%- do found.update({key: adapter.session_setting(key)}) -%}{%- endfor -%}
    {%- endfor -%}
    {%- do return(dict(found.items() | rejectattr(1, 'none'))) -%}
{%- endmacro %}

{% macro _set_spark_conf(changes, is_required) -%}
    {#- Each change is a list of (name, value). The value none unsets. dbt cannot catch the error of a statement, but a SQL script can. -#}
    {%- set blocks = [] -%}
    {%- for change in changes -%}
        {%- set script = [] -%}
        {%- for name, value in change -%}
            {%- set command = 'reset ' ~ name if value is none else 'set ' ~ name ~ ' = ' ~ value -%}
            {%- if has_session() -%}
                {%- do adapter.set_in_session(name, value, is_required) -%}
            {%- elif is_required -%}
                {%- do run_query(command) -%}
            {%- else -%}
                {%- do script.append('execute immediate ' ~ sql_text(command) ~ '; ') -%}
            {%- endif -%}
        {%- endfor -%}
        {%- do blocks.append('begin declare exit handler for sqlexception begin end; ' ~ script | join ~ 'end;\n') if script -%}
    {%- endfor -%}
    {%- do run_query('begin\n' ~ blocks | join ~ 'select 1; end') if blocks -%}
{%- endmacro %}

{% macro has_session() -%}
    {#- Whether the adapter can access the Spark session without a SQL statement. -#}
    {%- do return(adapter.type() == 'sparksession' and not adapter.is_over_thrift()) -%}
{%- endmacro %}
