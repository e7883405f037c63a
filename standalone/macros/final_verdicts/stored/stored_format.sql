{#-
    Everything that a model of final verdicts stores: the names of its columns, the keys of its JSON, and the texts of its hashes.
    Users' tables have these values, so they must not change. tests/standalone/test_final_models.py pins them.
-#}

{% macro verdict_names(prefix, is_sorted=false) -%}
    {#-
        The added columns, by their names in the macros. docs/model/final-verdicts.md describes the public ones.
          number         the row's number, or the whole value of its sort key's first part
          sort_key       that key in its own type. Only a model with sort_key has this column
          total          see unannounced_total
          arrived_us     its effective arrival
          last_number    the sequence's last number, in the row that announced it
          start          the argument start, or null for 'auto'
          run            the number of the run that last wrote the row
          last_load      the row's load, or the cursor of that run if that is higher
          last_run       the facts of that run, as JSON. A run's further releases of one sequence have only the short facts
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
    {%- do names.update({'sort_key': prefix ~ '_sort_key'}) if is_sorted -%}
    {%- do return(names) -%}
{%- endmacro %}

{% macro new_row_key(run, has_content) -%}
    {#-
        SQL over `_judged`. A key has the run in which the row landed, a hash of its sequence, its content, and a counter.
        A further column for the content would break the contracts and the select lists of users' models.
    -#}
    concat_ws('-', '{{ run }}', hex(xxhash64(sequence_hash, to_json(sequence_key))),
                {{ "'c' || content, " if has_content }}string(row_count))
{%- endmacro %}

{% macro content_in_key(row_key) -%}
    bigint(nullif(regexp_extract({{ row_key }}, '-c([0-9]+)', 1), ''))
{%- endmacro %}

{% macro text_with_content(names) -%}
    {#- SQL over a stored row, for content_in_key. A row keeps its key when it follows an edit, so its facts then have the content. -#}
    if(contains({{ names.last_run }}, '"-c'), {{ names.last_run }}, {{ names.row_key }})
{%- endmacro %}

{% macro run_fact_keys() -%}
    {#-
        The keys of `_last_run`. plan_of_run and loads_to_read describe the values, and also:
          id           the run's start in milliseconds. It tells the run from one with the same number before a rebuild or a restore
          text_parts   see with_key_kind
          override_us  the row's own bake time, if the call `has_overrides`
          timers_hash  see plan/idle_run.sql
          content      see text_with_content
          was_failure  whether the run has judged this failure again, because its input was corrected
    -#}
    {%- do return({
        'definition': 'definition', 'input_config_hash': 'reading', 'loaded_at_hash': 'loaded_at', 'clock_us': 'clock_us',
        'bake_us': 'bake_us', 'timers_from_us': 'timers_from_us', 'load_type': 'load_type',
        'input_checksum': 'input', 'model_rows': 'model_rows', 'row_count': 'rows', 'tiebreak_hash': 'tiebreak',
        'id': 'id', 'text_parts': 'text', 'has_overrides': 'overrides', 'override_us': 'override_us',
        'proof': 'proof', 'timers_hash': 'timers', 'is_restamped': 'restamped', 'content': 'content', 'was_failure': 'was_failure',
    }) -%}
{%- endmacro %}

{% macro hashes_of_rule(relation, rule) -%}
    {#-
        definition         for each argument that must not change. Stored verdicts would contradict another value
        input_config_hash  if this changes, the whole input is compared with the model once
        tiebreak_hash      tells preview_verdicts whether that argument was edited
    -#}
    {%- set definition = {} -%}
    {%- for name, value in {
        'sequence': rule.sequence, 'number': none if rule.is_sorted else rule.number, 'start': rule.given.start | string,
        'is_last': rule.given.is_last, 'total': rule.given.total and rule.given.total | string,
    }.items() -%}
        {%- do definition.update({name: resequencer.definition_hash(value)}) -%}
    {%- endfor -%}
    {%- for name, value in {'sort_key': rule.number, 'message_id': rule.message_id}.items() if rule.is_sorted -%}
        {%- do definition.update({name: resequencer.definition_hash(value)}) -%}
    {%- endfor -%}
    {%- do return({
        'definition': definition,
        'input_config_hash': resequencer.definition_hash(relation | string, rule.loaded_at),
        'loaded_at_hash': resequencer.definition_hash(rule.loaded_at),
        'tiebreak_hash': resequencer.definition_hash(rule.tiebreak),
    }) -%}
{%- endmacro %}

{% macro has_all_facts(last_run) -%}
    contains({{ last_run }}, '"{{ resequencer.run_fact_keys().definition }}"')
{%- endmacro %}

{% macro with_stored_content(rule, names) -%}
    {#- with_content over the stored rows. The content is null in rows of release 0.8.0, and with a sort key also in those of 0.9.0. -#}
    {%- if not resequencer.has_stored_content(rule) -%}{%- do return(resequencer.with_content(rule, {})) -%}{%- endif -%}
    {%- do return(dict(rule, content=resequencer.content_in_key(resequencer.text_with_content(names)))) -%}
{%- endmacro %}
