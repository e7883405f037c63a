{% macro order_groups(rulesets=none) -%}
    {#-
        The ordering settings of the rulesets (by default those of settings()), as one mapping per order_group. Rulesets with an outlink are
        omitted. The fields are those of `mode_setting`, and key_type, start, step and claims (whether it has a claim ruleset).
    -#}
    {#- A model asks dozens of times. -#}
    {%- set known_as = none if rulesets else '_resequencer_groups ' ~ context.get('_resequencer_bake_times') -%}
    {%- if known_as in context -%}{%- do return(context[known_as]) -%}{%- endif -%}
    {%- set groups = {} -%}
    {%- set rulesets = rulesets or settings().rulesets -%}
    {%- for ruleset in rulesets | selectattr('outlink', 'none') | list or rulesets -%}
        {%- if ruleset.order_group not in groups -%}
            {%- set group = {
                'key_type': ruleset.key_type, 'start': ruleset.start, 'step': ruleset.step, 'claims': false, 'ttl_us': none
            } -%}
            {%- do group.update(ruleset.mode) -%}
            {%- set taken = context.get('_resequencer_bake_times', {}).get(ruleset.order_group) if group.auto else none -%}
            {%- if taken -%}
                {%- do group.update({
                    'bake_us': taken.bake_us, 'batches_below': taken.batches_below, 'is_advised': taken.is_advised or false
                }) -%}
            {%- endif -%}
            {%- do groups.update({ruleset.order_group: group}) -%}
        {%- endif -%}
        {%- if ruleset.claim.is_claim -%}
            {%- do groups[ruleset.order_group].update({'claims': true, 'ttl_us': ruleset.claim.time_to_live_us}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- if known_as -%}{%- do context.update({known_as: groups}) -%}{%- endif -%}
    {%- do return(groups) -%}
{%- endmacro %}

{% macro has_mode(field) -%}
    {#- Whether any order group uses a mode: the field is set and not false. Unused modes are not compiled. -#}
    {%- do return(order_groups().values() | map(attribute=field) | reject('none') | reject('sameas', false) | list | length > 0) -%}
{%- endmacro %}

{% macro algorithm_of(group) -%}
    {#- The algorithm that computes when the messages of an order group are ready (int_resequencer__ready_times_unioned). -#}
    {%- if group.linked_by is not none -%}{%- do return('linked') -%}{%- endif -%}
    {%- do return({'sequence': 'contiguous', 'baking': 'sorted', 'static': 'sorted', 'session': 'sessions'}[group.mode]) -%}
{%- endmacro %}

{% macro used_algorithms() -%}
    {#-
        The algorithms that the rulesets need: contiguous, linked, sorted or sessions. Rows that are not ordered go through the first.
    -#}
    {%- set used = [] -%}
    {%- for group in order_groups().values() -%}{%- do used.append(algorithm_of(group)) -%}{%- endfor -%}
    {%- do return(used | unique | sort) -%}
{%- endmacro %}

{% macro time_key_groups() -%}
    {#- The names of the order groups whose key is one time, as a list. -#}
    {%- set names = [] -%}
    {%- for name, group in order_groups().items() if group.key_type == 'time' and not group.is_composite -%}
        {%- do names.append(name) -%}
    {%- endfor -%}
    {%- do return(names) -%}
{%- endmacro %}

{% macro sequence_steps() -%}
    {#- The distinct steps of all order groups whose numbers have no gaps. -#}
    {%- set steps = [] -%}
    {%- for group in order_groups().values() if group.mode == 'sequence' and group.step not in steps -%}
        {%- do steps.append(group.step) -%}
    {%- endfor -%}
    {%- do return(steps) -%}
{%- endmacro %}

{% macro groups_without_start() -%}
    {#- The names of the order groups that begin at 1 only because no ruleset says otherwise. -#}
    {%- set rulesets = settings().rulesets | selectattr('outlink', 'none') | list -%}
    {%- set given = rulesets | rejectattr('assumes_start') | map(attribute='order_group') | list -%}
    {%- do return(rulesets | map(attribute='order_group') | reject('in', given) | unique | list) -%}
{%- endmacro %}

{% macro groups_that_wait_for_keys() -%}
    {#- The names of the order groups in which a time key after its own arrival starts its timer only at that time. -#}
    {%- set names = [] -%}
    {%- for ruleset in settings().rulesets if ruleset.order_group in time_key_groups() and not ruleset.planned_times -%}
        {%- do names.append(ruleset.order_group) if ruleset.mode.mode == 'baking' and not ruleset.mode.is_descending -%}
    {%- endfor -%}
    {%- do return(names | unique | list) -%}
{%- endmacro %}
