{% macro message_uid(of='', file_path=none) -%}
    {#-
        SQL for the uid of a message. It derives from the file (`file_path`, or the column of that name) and the place in it, or from a
        table row's cursor and place, or with resequencer__message_identity from the message_id. `of` is the prefix of the columns intake,
        place and message_id.
    -#}
    {%- if settings().message_identity == 'message_id' -%}
        {%- do return(messagebox_uid('message', of ~ 'message_id')) -%}
    {%- endif -%}
    {%- set found_at = file_path or of ~ 'file_path' if settings().arrivals_relation is none else cursor_text(of ~ 'intake') -%}
    {%- do return(messagebox_uid('message', 'concat(' ~ found_at ~ ", '#', cast(" ~ of ~ 'place as string))')) -%}
{%- endmacro %}

{% macro messagebox_uid(kind, name) -%}
    {#-
        SQL for the uid of a MessageBox object: a version 5 UUID (RFC 9562) of its name in the namespace of its kind. That namespace is the
        UUID of the kind's name in uuid5(URL, 'resequencer/messagebox'), which is 04e8d333-d5d1-5575-b262-d34e26f98499.
    -#}
    {%- set namespaces = {
        'message': '6a69b393-232a-531b-806e-5194aec424f0',
        'part': 'e6342694-a188-5a88-8078-c74f5fe56f2b',
        'subscription': '037cf359-f25f-5149-9993-cf2fd4ef0f0f',
        'service': 'a18af09c-cdcb-583a-9742-f7376d1d2e8e',
        'class': '927f64ad-7c7a-5f1a-ac5f-d05b85f762a5',
        'host': 'fa787eed-ecc5-5c02-8010-8bd59f5161ea',
        'instance': 'c1f5d608-48f8-5f65-8588-f89c51f8ce2d',
        'property': '1259a8fc-b2f9-591a-a52e-38636a809cfb',
        'batch': '3f176549-8a5d-5c83-99fd-0d21cfe45cbe',
        'process': '8bbb6b91-73d3-5080-886e-38b1d028c02e',
    } -%}
    {%- if kind not in namespaces -%}
        {%- do exceptions.raise_compiler_error('messagebox_uid: ' ~ kind ~ ' is not one of ' ~ namespaces | join(', ')) -%}
    {%- endif -%}
    {%- set hash = "sha1(concat(unhex('" ~ namespaces[kind].replace('-', '') ~ "'), cast(" ~ name ~ ' as binary)))' -%}
    {#- Digit 17 holds the variant: its first two bits are 1 and 0. -#}
    {%- set digit = "translate(substr(" ~ hash ~ ", 17, 1), '01234567cdef', '89ab89ab89ab')" -%}
    regexp_replace(
        overlay({{ hash }}, {{ digit }}, 17),
        '^(.{8})(.{4}).(.{3})(.{4})(.{12}).*$', '$1-$2-5$3-$4-$5'
    )
{%- endmacro %}

{% macro part_uid(message_uid, ordinal) -%}
    {#- The uid of a part of a message, as SQL; parts are counted from 1. -#}
    {%- do return(messagebox_uid('part', 'concat(' ~ message_uid ~ ", '/', cast(" ~ ordinal ~ ' as string))')) -%}
{%- endmacro %}

{% macro instance_uid(founder) -%}
    {#- The uid of an instance that a message has created (row `box_founder`). It needs founders_join. -#}
    {{- messagebox_uid(
        'instance', "concat(" ~ founder_message_uid(founder) ~ ", '/', " ~ messagebox_uid('subscription', founder ~ '.subscription') ~ ')'
    ) -}}
{%- endmacro %}

{% macro ordered_instance_uid(rows_) -%}
    {#- The uid of the instance of an ordered subscription, as SQL over its order_group, sequence_id and epoch. -#}
    {{- messagebox_uid(
        'instance',
        'concat(' ~ messagebox_uid('subscription', rows_ ~ '.order_group') ~ ", '/', " ~ rows_ ~ ".sequence_id, '/', " ~ rows_ ~ '.epoch)'
    ) -}}
{%- endmacro %}

{% macro founder_message_uid(founder) -%}
    {#- The uid of a message from the intake, place and id in `founder`. It needs founders_join. -#}
    {{- message_uid(founder ~ '.', '_files.file_path') -}}
{%- endmacro %}

{% macro founders_join(founder) -%}
    {#- The join that adds the file of each founding message (by intake and place in `founder`), for founder_message_uid. -#}
    {%- if settings().arrivals_relation is none and settings().message_identity is none %}
    left join (select intake as _intake, file_path from {{ ref('resequencer__arrivals') }} where kind = 'file') as _files
        on {{ founder }}.intake = _files._intake
    {%- endif -%}
{%- endmacro %}
