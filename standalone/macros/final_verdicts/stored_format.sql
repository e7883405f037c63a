{#-
    Everything that resequence stores with loaded_at: the names of its columns, the keys of its JSON, and the texts of its hashes.
    Users' tables have these values, so they must not change. tests/standalone/test_final_verdicts.py pins them.
-#}

{% macro verdict_names(prefix) -%}
    {#-
        The added columns, by their names in the macros. docs/final-verdicts.md describes the public ones.
          number         the row's number
          total          see unannounced_total
          arrived_us     its effective arrival
          last_number    the sequence's last number, in the row that announced it
          start          the argument start, or null for 'auto'
          run            the number of the run that last wrote the row
          last_load      the row's load, or the cursor of that run if that is higher
          last_run       the facts of that run, as JSON
    -#}
    {%- set names = {} -%}
    {%- for name, stored in {
        'verdict': 'verdict', 'reason': 'reason', 'settled_at': 'settled_at', 'release_position': 'release_position',
        'lateness_ms': 'lateness_ms', 'row_key': '_row_key', 'settled_run': 'settled_run', 'number': '_number',
        'arrived_us': '_arrived_us', 'last_number': '_last_number', 'total': '_total', 'start': '_start', 'run': '_run',
        'last_load': '_last_load', 'last_run': '_last_run',
    }.items() -%}
        {%- do names.update({name: prefix ~ stored}) -%}
    {%- endfor -%}
    {%- do names.update({'row_key': resequencer.row_key_name(prefix)}) -%}
    {%- do return(names) -%}
{%- endmacro %}

{% macro run_fact_keys() -%}
    {#- The keys of `_last_run`. previous_verdict_run describes the values. -#}
    {%- do return({
        'definition': 'definition', 'input_config_hash': 'reading', 'loaded_at_hash': 'loaded_at', 'clock_us': 'clock_us',
        'bake_us': 'bake_us', 'timers_from_us': 'timers_from_us', 'load_type': 'load_type',
        'first_load': 'first_load', 'first_load_rows': 'first_load_rows', 'previous_load': 'previous_load', 'row_count': 'rows',
    }) -%}
{%- endmacro %}

{% macro hashes_of_rule(relation, rule) -%}
    {#-
        definition         for each argument that must not change. Stored verdicts would contradict another value
        input_config_hash  if this changes, the whole input is compared with the model once
    -#}
    {%- set definition = {} -%}
    {%- for name, value in {
        'sequence': rule.sequence, 'number': rule.number, 'start': rule.given.start | string,
        'is_last': rule.given.is_last, 'total': rule.given.total and rule.given.total | string,
    }.items() -%}
        {%- do definition.update({name: resequencer.definition_hash(value)}) -%}
    {%- endfor -%}
    {%- do return({
        'definition': definition,
        'input_config_hash': resequencer.definition_hash(relation | string, rule.loaded_at),
        'loaded_at_hash': resequencer.definition_hash(rule.loaded_at),
    }) -%}
{%- endmacro %}

{% macro facts_of_run(rule, previous_run) -%}
    {#- SQL over judged_rows for `_last_run`. Only the clock and the load's type are not known before the query. -#}
    to_json({{ resequencer.with_stored_keys(resequencer.run_fact_keys(), {
        'definition': resequencer.struct_of(previous_run.hashes.definition),
        'input_config_hash': previous_run.hashes.input_config_hash,
        'loaded_at_hash': previous_run.hashes.loaded_at_hash,
        'clock_us': 'clock_us',
        'bake_us': rule.bake_us,
        'timers_from_us': previous_run.timers_from_us | tojson,
        'load_type': 'load_type',
        'first_load': previous_run.cursor.first_load | tojson,
        'first_load_rows': previous_run.cursor.first_load_rows | tojson,
        'previous_load': previous_run.cursor.previous_load | tojson,
        'row_count': 'null' if resequencer.model_is_bare_call() else '(select count_if(is_open) from _open_rows)',
    }) }})
{%- endmacro %}
