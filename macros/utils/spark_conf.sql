{% macro override_spark_conf(name, value, adds=false) -%}
    {#-
        Changes a session setting until `restore_spark_conf`. The original value is saved in the session, so it survives a failed run. Any
        value other than ours counts as the original, so several models can set it at once. With `adds`, our value is appended to the
        original.
    -#}
    {%- set found = spark_conf(name) -%}
    {%- set own = [] if found is none else found.split(',') -%}
    {%- if value not in own -%}
        {%- do _set_spark_conf('resequencer.own.' ~ name, own | join(',') or 'unset') -%}
        {%- do _set_spark_conf(name, ((own if adds else []) + [value]) | join(',')) -%}
    {%- endif -%}
{%- endmacro %}

{% macro restore_spark_conf(name) -%}
    {#-
        Restores a session setting that `override_spark_conf` has changed. If the session had no value of its own, Spark's default applies.
    -#}
    {%- set own = spark_conf('resequencer.own.' ~ name) -%}
    {%- if own is not none -%}
        {%- do _set_spark_conf(name, none if own == 'unset' else own) -%}
        {%- do _set_spark_conf('resequencer.own.' ~ name, none) -%}
    {%- endif -%}
{%- endmacro %}

{% macro spark_conf(name) -%}
    {#- The value of a setting of the Spark session, or none. -#}
    {%- set found = adapter.session_setting(name) if has_session() else run_query('set ' ~ name).rows[0][1] -%}
    {%- do return(found if found != '<undefined>' else none) -%}
{%- endmacro %}

{% macro _set_spark_conf(name, value) -%}
    {#- Sets a setting of the Spark session. The value none unsets it. -#}
    {%- if has_session() -%}
        {%- do adapter.set_in_session(name, value) -%}
    {%- else -%}
        {%- do run_query('reset ' ~ name if value is none else 'set ' ~ name ~ ' = ' ~ value) -%}
    {%- endif -%}
{%- endmacro %}

{% macro has_session() -%}
    {#- Whether the adapter can access session settings without a SQL statement. Such statements would be half of all in a run. -#}
    {%- do return(adapter.type() == 'sparksession' and not adapter.is_over_thrift()) -%}
{%- endmacro %}
