{% macro with_feature_columns(step, select_list) -%}
    {#-
        A select list, as changed by the features in use. The steps in models/ledger name no feature. They mark
        their select lists with this macro, and each feature has a macro that returns its own select list for a `step`.
        A feature's column replaces the column of that name, or is added at the end. In it, `so_far` stands for the replaced expression.
    -#}
    {%- set columns = feature_columns(step, select_list) -%}
    {{- columns.items() | map('reverse') | map('join', ' as ') | join(',\n        ') -}}
{%- endmacro %}

{% macro feature_columns(step, select_list) -%}
    {#- Like with_feature_columns, but as {name: expression}, for row_of and ledger_row. dbt's parse needs no columns. -#}
    {%- if not execute -%}{%- do return({}) -%}{%- endif -%}
    {%- set columns = parse_select_list(select_list) -%}
    {%- for part in _ledger_parts() -%}
        {%- for name, expression in parse_select_list(part(step)).items() -%}
            {#- Quoted text may be the user's. -#}
            {%- set pieces = [] -%}
            {%- for piece in modules.re.split("('(?:[^'\\\\]|\\\\.)*')", expression) -%}
                {%- do pieces.append(piece.replace('so_far', '(' ~ columns.get(name, 'null') ~ ')') if loop.index is odd else piece) -%}
            {%- endfor -%}
            {%- do columns.update({name: pieces | join}) -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return(columns) -%}
{%- endmacro %}

{% macro feature_joins(step) -%}
    {#- The joins that the features in use add to a step. -#}
    {%- for part in _ledger_parts() -%}{{ part(step) }}{%- endfor -%}
{%- endmacro %}

{% macro _ledger_parts() -%}
    {#- The macros of the features in use, in the order in which they apply. A unit test has all of them. -#}
    {%- set parts = [] -%}
    {%- for part, features in [
        (sorted_keys_in_ledger, ['sorted_keys']),
        (hold_in_ledger, ['hold']),
        (session_windows_in_ledger, ['session_windows']),
        (heartbeat_in_ledger, ['heartbeat']),
        (claims_in_ledger, ['claims']),
        (counters_in_ledger, ['fifo', 'wraparound']),
        (unique_ids_in_ledger, ['unique_ids']),
        (replace_duplicates_in_ledger, ['replace_duplicates']),
        (drops_in_ledger, ['drops']),
        (filled_numbers_in_ledger, ['send_times', 'partial_release']),
        (stand_ins_in_ledger, ['stand_ins']),
        (restarts_in_ledger, ['restarts']),
        (deliveries_in_ledger, ['send_times']),
        (early_ends_in_ledger, ['send_times', 'restarts']),
        (linked_messages_in_ledger, ['linked_messages']),
        (buffer_limit_in_ledger, ['buffer_limit']),
        (ranked_keys_in_ledger, ['ranked_keys']),
    ] -%}
        {%- for feature in features if model.resource_type == 'unit_test' or feature_in_use(feature) -%}
            {%- do parts.append(part) if loop.first -%}
        {%- endfor -%}
    {%- endfor -%}
    {%- do return([_shared_in_ledger] + parts if parts else []) -%}
{%- endmacro %}

{% macro _shared_in_ledger(step) -%}
    {#- The columns that several features read. step_chain has their defaults. -#}
    {%- if step == 'numbers' %}
        so_far and algorithm = 'contiguous' and not comes_after_end as is_new_number
    {%- elif step == 'gaps' %}
        algorithm, holds_whole, delivery_blocked_by, delivery_block_reason, stand_ins, suspension, session_end_us, is_given_up,
        given_up_before, unused_places, replaced_at, baking_since_us, left_up_to, ended_by, ended_us, was_gap_filled, overflow
    {%- elif step == 'settings' %}
        order_groups.algorithm, order_groups.is_ranked, order_groups.holds_whole, order_groups.heartbeat_us, order_groups.delivers,
        order_groups.max_stand_ins, order_groups.ttl_us
    {%- elif step == 'waits' %}
        standing.algorithm in ('contiguous', 'linked') as has_predecessors
    {%- endif %}
{%- endmacro %}
