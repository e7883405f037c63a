{#-
    The format of an incremental state table: the reserved names, the keys of its JSON, and the texts of its hashes.
    Users' tables have these values, so they must not change. tests/standalone/test_stored_format.py pins them.
    A new key is null in older rows. A new setting enters a hash only if it differs from its default.
-#}

{% macro reserved_columns(is_history, diagnostics) -%}
    {#- The columns that the macro adds to those of the user. -#}
    {%- set names = resequencer.version_columns(is_history) + ['is_tied', 'unknown_columns'] + diagnostics | list -%}
    {%- if resequencer.is_incremental_model() -%}
        {%- do names.extend(['_checksum', '_definition'] + resequencer.memory_columns() | list) -%}
    {%- endif -%}
    {%- do return(names) -%}
{%- endmacro %}

{% macro version_columns(is_history) -%}
    {%- if is_history -%}{%- do return(['is_deleted', 'valid_from', 'valid_to', 'is_current', 'version_number']) -%}{%- endif -%}
    {%- do return(['is_deleted']) -%}
{%- endmacro %}

{% macro memory_columns() -%}
    {%- do return({'_remembered': 'string', '_last_run': 'string', '_last_load': 'bigint'}) -%}
{%- endmacro %}

{% macro unused_columns() -%}
    {#- A migrated table keeps these columns, because Delta drops a column only with column mapping. A merge needs every column. -#}
    {%- do return({'_row_count': 'bigint', '_oldest': 'int'}) -%}
{%- endmacro %}

{% macro version_facts() -%}
    {#-
        The facts that `_remembered` has about each version, as {column of unread_changes: stored key}.
        The later stages carry every fact of this list. So a new fact needs only an entry here, and its column in unread_changes.
        If the feeds do not have the value yet, each of them must supply it, too.
    -#}
    {%- do return({'sort_key': 'place', 'valid_from': 'valid_from', 'origin': 'origin', 'load': 'load', 'schema_hash': 'shape'}) -%}
{%- endmacro %}

{% macro version_keys() -%}
    {#- All keys of a version in `_remembered`, which is a JSON array. memory.sql describes the last ones. -#}
    {%- set keys = dict({'is_deleted': 'is_deleted'}, **resequencer.version_facts()) -%}
    {%- do keys.update({
        'payload_hash': 'digest', 'kept': 'kept', 'supplies': 'supplies', 'payload': 'own', 'diagnostics': 'notes',
        'differs': 'differs', 'nulls': 'nulls',
    }) -%}
    {%- do return(keys) -%}
{%- endmacro %}

{% macro last_run_keys() -%}
    {#- The keys of `_last_run`, which is a JSON object. previous_state_run describes the values. -#}
    {%- do return({
        'truncates': 'truncates', 'load_type': 'load_type', 'ignores_load': 'ignores_load', 'input_config_hash': 'reading',
        'order_types': 'order_types', 'digest': 'digest', 'text_kinds': 'text_kinds',
    }) -%}
{%- endmacro %}

{% macro truncate_keys() -%}
    {#- The keys of each truncate in `_last_run`. truncates.sql describes the values. -#}
    {%- do return({'sort_key': 'place', 'valid_from': 'valid_from', 'scope': 'scope', 'is_applied': 'is_applied'}) -%}
{%- endmacro %}

{% macro with_stored_keys(keys, values) -%}
    {#- SQL for a struct of the values {name: SQL}, under the stored keys of one of the lists above. -#}
    {%- set fields = {} -%}
    {%- for name in keys if name in values -%}{%- do fields.update({keys[name]: values[name]}) -%}{%- endfor -%}
    {{ resequencer.struct_of(fields) }}
{%- endmacro %}

{% macro fields_of_stored(keys, struct) -%}
    {#- The reverse: {name: SQL} for the fields of such a struct. -#}
    {%- set fields = {} -%}
    {%- for name in keys -%}{%- do fields.update({name: struct ~ '.' ~ keys[name]}) -%}{%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}

{% macro numbered_parts(values) -%}
    {#- SQL for the stored struct of the argument order_by. -#}
    {%- set parts = {} -%}
    {%- for value in values -%}{%- do parts.update({'part_' ~ loop.index: value}) -%}{%- endfor -%}
    {{ resequencer.struct_of(parts) }}
{%- endmacro %}

{% macro fields_of_parts(values, struct) -%}
    {#- The reverse: {value: SQL} for the fields of such a struct. -#}
    {%- set fields = {} -%}
    {%- for value in values if value not in fields -%}
        {%- do fields.update({value: struct ~ '.part_' ~ (values.index(value) + 1)}) -%}
    {%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}

{% macro order_types_in_json(remembered, order_values) -%}
    {#- Release 0.6.0 has stored no types of the order values. These are the types that one value of `_remembered` allows. -#}
    {%- set day, types = '"[0-9]{4}-[0-9]{2}-[0-9]{2}', [] -%}
    {%- for sql, field in order_values -%}
        {%- set found = [] -%}
        {%- for pattern, type in {
            '-?[0-9]': 'number', day ~ '"': 'date or string', day ~ ' [0-9:]{8}[.][0-9]{6}"': 'timestamp or timestamp_ntz or string',
            '"(?!NaN|-?Infinity)': 'string or binary',
        }.items() if modules.re.search('"' ~ field.split('.') | last ~ '":' ~ pattern, remembered) -%}
            {%- do found.append(type) -%}
        {%- endfor -%}
        {%- do types.append((found + [none]) | first) -%}
    {%- endfor -%}
    {%- do return(types) -%}
{%- endmacro %}

{% macro unchanged_flag(name) -%}
    {%- do return('_unchanged_' ~ name) -%}
{%- endmacro %}

{% macro payload_fields(columns, unchanged_when) -%}
    {#- The fields of a version's payload as {name: SQL}. Their names are stored, and their SQL is hashed. -#}
    {%- set fields = dict(columns) -%}
    {%- for name, condition in unchanged_when.items() -%}
        {%- do fields.update({resequencer.unchanged_flag(name): '(' ~ condition ~ ') is true'}) -%}
    {%- endfor -%}
    {%- do return(fields) -%}
{%- endmacro %}

{#- The hashes. -#}

{% macro hashed_texts(arguments) -%}
    {#- `definition` has the arguments that must not change. The other entries decide which values an input row gives. -#}
    {%- do return({
        'definition': [arguments.key | map('trim', '`') | list, arguments.order_by, arguments.truncated_when, arguments.track],
        'unchanged_when': arguments.unchanged_when,
        'deleted_when': arguments.deleted_when,
        'changed_at': arguments.changed_at,
        'decoding': none,
    }) -%}
{%- endmacro %}

{% macro definition_hashes(feed) -%}
    {#- The accepted values of `_definition`. A run writes the last one. Any other value needs a full refresh. -#}
    {%- do return(resequencer.accepted_hashes(*feed.hashed.definition)) -%}
{%- endmacro %}

{% macro input_config_hash(spec, feed) -%}
    {#- A hash of the other arguments. If it changes, the whole input is read again. -#}
    {%- do return(resequencer.definition_hash(
        feed.relation | string, resequencer._hash_of_reading(spec, feed), spec.loaded_at, config.get('on_schema_change') or 'ignore',
        *(['text'] if feed.is_reordered else [])
    )) -%}
{%- endmacro %}

{% macro schema_hash(spec, feed, payload, ignored_columns) -%}
    {#- SQL for a hash of the arguments and the types with which a version was read. -#}
    hash({{ resequencer._hash_of_reading(spec, feed) }}, typeof({{ payload }}), {{ resequencer.definition_hash(ignored_columns) }})
{%- endmacro %}

{% macro payload_hash(spec, ignored_columns) -%}
    {#- SQL for a hash of the column `payload`, without the ignored columns. -#}
    {%- set fields = {} -%}
    {%- for name in spec.payload if name not in ignored_columns -%}
        {%- do fields.update({name: 'payload.' ~ resequencer.quoted_name(name)}) -%}
    {%- endfor -%}
    {%- if ignored_columns and fields -%}
        xxhash64({{ resequencer.exact_json(resequencer.struct_of(fields)) }})
    {%- elif ignored_columns and not spec.payload and modules.re.fullmatch('\\w+', ignored_columns[0]) -%}
        xxhash64(regexp_replace({{ resequencer.exact_json('payload') }}, '(?i)"{{ ignored_columns[0] }}":[^,}]*', ''))
    {%- else -%}
        xxhash64({{ resequencer.exact_json('payload') }})
    {%- endif -%}
{%- endmacro %}

{% macro change_checksum(spec, feed) -%}
    {#- SQL over unread_changes. `_checksum` is the sum of this over the rows of a key that one run has read. -#}
    {#- A load in the future counts as null. Its key therefore changes when that time has come, and then moves the cursor. -#}
    shiftright(xxhash64(
        row_checksum, is_deleted, string(valid_from), {{ resequencer.load_for_cursor('load', 'load_type') }}, schema_hash,
        {{ resequencer.input_config_hash(spec, feed) }}
    ), 28)
{%- endmacro %}

{% macro _hash_of_reading(spec, feed) -%}
    {#- A sample can change the values of upstream models, so it counts as other arguments. -#}
    {%- set texts = feed.hashed -%}
    {%- do return(resequencer.definition_hash(
        resequencer.payload_fields(spec.columns, texts.unchanged_when), spec.filled, texts.deleted_when, texts.changed_at, texts.decoding,
        resequencer.is_partial_run()
    )) -%}
{%- endmacro %}
