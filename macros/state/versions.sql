{% macro ruleset_order(ruleset) -%}
    {#- The order group of a ruleset, with `filter` for its ledger rows. An order group's own name selects all its rulesets. -#}
    {%- set ordered = settings().rulesets | selectattr('outlink', 'none') | list -%}
    {%- set group_of = dict(zip(ordered | map(attribute='name'), ordered | map(attribute='order_group'))) -%}
    {%- if not execute or awaits_subscriptions() -%}
        {%- do return(dict(order_groups().values() | first, name=ruleset, filter='false')) -%}
    {%- elif ruleset is not string or (ruleset not in group_of and ruleset not in order_groups()) -%}
        {%- do setting_error('ruleset', 'is ' ~ (ruleset or 'missing') ~ ', which orders no messages', 'use one of ' ~ group_of | join(', ')) -%}
    {%- endif -%}
    {%- set column, name = ('order_group', ruleset) if ruleset in order_groups() else ('ruleset', group_of[ruleset]) -%}
    {%- do return(dict(order_groups()[name], name=name, filter=column ~ ' = ' ~ sql_text(ruleset))) -%}
{%- endmacro %}

{% macro ledger_versions(group, columns, deleted_when=none, changed_at=none, batches='true', truncated_when=none) -%}
    {#-
        One row per released or late message of some batches, with the user's columns in the struct `own`.
        `number` grows along the sequence, also if that counts down. It is null for keys that are not whole numbers.
        `tie` is the order of arrival. A version that a model has stored comes first, with array(0, its place).
    -#}
    {%- set key = 'sort_key' if group.is_composite else 'timestamp_micros(sequence_number)' if group.key_type == 'time'
        else 'sequence_number' if not group.is_ranked
        else {'double': 'key_value.first.double', 'decimal': 'key_value.first.decimal'}.get(group.key_type, 'sort_key') -%}
    {%- set messages -%}
        (
            select
                {{ outlet_columns() }}, epoch, key_value,
                array(1, unix_micros(effective_arrived_at), ingest, unix_micros(arrived_at), intake, place) as _arrival
                {{- and_passthrough_columns() }}
            from {{ formatted_rows(with_contents(ref('resequencer', 'resequencer__ledger'))) }}
            where
                disposition in ('released', 'bypass') and (disposition = 'released' or reason = 'late') and is_stand_in is not true
                and {{ group.filter }} and {{ batches }} and {{ batches | replace('batch_id', 'batch_group') }}
        )
    {%- endset -%}
    {%- do _check_expressions(messages, dict(columns, deleted_when=deleted_when and '(' ~ deleted_when ~ ') and true', changed_at=changed_at)) -%}
    select
        sequence_id,
        epoch,
        {{ '~' if group.is_descending }}sequence_number as number,
        {{ 'key_value' if group.is_ranked else 'false' }} as key,
        message_id,
        batch_id,
        _arrival as tie,
        coalesce({{ truncated_when or 'false' }}, false) as is_truncate,
        coalesce({{ deleted_when or 'false' }}, false) as is_deleted,
        {{ changed_at or key }} as valid_from,
        {{ struct_of(columns) }} as own
    from {{ messages }}
{%- endmacro %}

{% macro _check_expressions(messages, expressions) -%}
    {%- set given = expressions.items() | selectattr(1) | list -%}
    {%- set query = 'select message_id, %s from ' ~ messages.replace('%', '%%') ~ ' where false' -%}
    {%- if readable_relation('resequencer__ledger') and query_error(query | format(given | map('last') | join(', '))) -%}
        {%- for name, expression in given -%}
            {%- set problem = query_error(query | format(expression)) -%}
            {%- do setting_error(
                name, 'cannot be computed: ' ~ without_plan(problem), 'use an expression over the columns that all outlets have'
            ) if problem -%}
        {%- endfor -%}
    {%- endif -%}
{%- endmacro %}

{% macro version_place() -%}
    {#- SQL for the order values of a version. An id decides between equal keys, unless it has the form of a generated one. -#}
    {%- set are_all_generated = 'message_id' not in settings().columns and generated_message_id('1') != default__generated_message_id('1') -%}
    struct(epoch, key, number, if({{ 'true' if are_all_generated else "message_id rlike '^[0-9a-f]{32}$'" }}, null, message_id) as id)
{%- endmacro %}

{% macro version_order(group, place='place') -%}
    {#- The order of a sequence's places. A struct cannot sort a part downwards. -#}
    {%- set first, second = group.is_descending, (group.is_descending or false) != (group.differs_in_order or false) -%}
    {%- if not group.is_ranked or not (first or second) -%}{%- do return(place) -%}{%- endif -%}
    {{ place }}.epoch, {{ place }}.key.first {{ 'desc' if first }}, {{ place }}.key.second {{ 'desc' if second }}, {{ place }}.id
{%- endmacro %}

{% macro numbered_versions(versions, group, from='number') -%}
    {#-
        Adds place, version_number and has_gaps to versions, and drops further copies of one message.
        A version may stand for all numbers from `from` up to its own. `starts_run` marks one that does not follow the number before it.
    -#}
    {%- set start = none if group.start is not integer else -1 - group.start if group.is_descending else group.start -%}
    select
        *,
        row_number() over in_order as version_number,
        {% if is_consecutive(group) -%}
        coalesce(cast({{ from }} as decimal(20, 0)) - number_before > {{ group.step }}, true) as starts_run,
        max(case
            when number_before is not null then if(cast({{ from }} as decimal(20, 0)) - number_before > {{ group.step }}, epoch, null)
            {# After a restart or a reset, the first number is not known. -#}
            when {{ from }} > {{ start | tojson }} {{ 'and epoch = 1' if group.restarts or not group.reopens }} then epoch
        end) over in_order <=> epoch as has_gaps
        {%- else -%}
        false as starts_run,
        cast(null as boolean) as has_gaps
        {%- endif %}
    from (
        select
            *,
            if(lag(epoch) over in_order = epoch, lag(number) over in_order, null) as number_before
        from (
            select
                *,
                {{ version_place() }} as place,
                row_number() over (partition by sequence_id, epoch, number, key, message_id order by tie) as copy
            from {{ versions }}
        )
        where copy = 1
        {{ version_window(group) }}
    )
    {{ version_window(group) }}
{%- endmacro %}

{% macro version_window(group) -%}
    window in_order as (partition by sequence_id order by {{ version_order(group) }}, tie)
{%- endmacro %}

{% macro is_consecutive(group) -%}
    {#- Whether a missing number shows that a message is missing. -#}
    {%- do return(group.key_type == 'sequence' and group.linked_by is none) -%}
{%- endmacro %}
