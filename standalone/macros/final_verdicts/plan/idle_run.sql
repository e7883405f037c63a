{#- A run without a new row and with an unchanged clock would give each pending row the verdict that it has. So it writes nothing. -#}

{% macro hash_of_timers(rule) -%}
    {#- A hash of all that can change the verdict of a pending row by itself, or none if no query can see the overrides. -#}
    {%- set hashed = [rule.bake_us, rule.is_strict, rule.is_planned, rule.unique_ids, rule.tiebreak, rule.content_id] -%}
    {%- if rule.overrides -%}
        {%- set relation, columns = rule.overrides.relation, rule.overrides.columns + ['bake_time_ms'] -%}
        {%- if resequencer.has_pre_hook() or not resequencer.can_be_queried(relation) -%}{%- do return(none) -%}{%- endif -%}
        {%- set query = 'select sum(' ~ resequencer.checksum_of(columns) ~ ') as checksum from ' ~ relation -%}
        {%- do hashed.extend([columns, resequencer.first_row(query).checksum]) -%}
    {%- endif -%}
    {%- do return(resequencer.definition_hash(hashed)) -%}
{%- endmacro %}

{% macro has_unchanged_waits(stored, timers_hash) -%}
    {#- Whether only a new row or a later clock can change a pending row. -#}
    {%- do return(timers_hash is not none and timers_hash == stored.timers_hash and not stored.reopened_count
        and not stored.has_passed and stored.model_rows in [none, stored.table_rows]) -%}
{%- endmacro %}

{% macro is_idle_run(rule, stored, cursor, timers_hash) -%}
    {#- Whether the plan already knows that the run has nothing to write. -#}
    {%- set keeps_clock = (rule.clock.follows_data and rule.clock.max_lag_us is none)
        or (stored.least_clock_us is not none and stored.least_clock_us <= stored.clock_us) -%}
    {%- do return(cursor.new_rows == 0 and not cursor.rereads
        and (not stored.pending_count or (keeps_clock and resequencer.has_unchanged_waits(stored, timers_hash)))) -%}
{%- endmacro %}
