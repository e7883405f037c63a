{% macro states_with_memory(spec, feed) -%}
    {#-
        Adds `memory` to `_states`: the JSON of the versions that a row stores for later runs. Their values are mostly those of the row.
        So a version has only its version_facts, a hash of its values, and at most one of these:
          kept      the fields of the payload that the row's own version left as they were
          supplies  the fields of the payload for which this earlier version is the newest source
          payload   all values, if a late change can make them visible. The feed's `diagnostics` come with them
          differs   within a tracked period: the values that differ from those of the next version. `nulls` names the null ones
    -#}
    {%- set kept, supplies = {}, {} -%}
    {%- for name in spec.columns if name not in spec.key and resequencer.keeps_earlier_value(name, spec) -%}
        {%- set flag = resequencer.unchanged_flag(name) -%}
        {%- set is_source = 'version_number = ' ~ resequencer.source_version_number(name, spec, 'whole') -%}
        {%- if name in spec.filled -%}
            {%- do kept.update({name: 'payload.' ~ resequencer.quoted_name(name) ~ ' is null'}) -%}
            {%- do supplies.update({name: is_source}) -%}
        {%- endif -%}
        {%- if name in spec.unchanged_when -%}
            {%- do kept.update({flag: 'payload.' ~ resequencer.quoted_name(flag)}) -%}
            {%- do supplies.update({flag: is_source}) -%}
        {%- endif -%}
    {%- endfor -%}
    {%- set kept = 'nullif(' ~ resequencer.names_where(kept) ~ ', array())' if kept else 'null' -%}

    {%- if spec.is_history -%}
        {{ resequencer._with_own_versions(spec, kept) }}
    {%- else -%}
        {{ resequencer._with_newest_versions(spec, feed, kept, supplies) }}
    {%- endif -%}
{%- endmacro %}

{% macro _with_own_versions(spec, kept) -%}
    {#- A row of state_history remembers the versions of its period. -#}
    select
        *,
        {%- if spec.track %}
        zip_with(
            inner_versions, slice(inner_versions || array(struct(extra, payload)), 2, size(inner_versions)),
            (one, next) -> {{ resequencer._inner_version_json(spec) }}
        )
        {%- endif %}
        {{ '|| ' if spec.track }}if(is_sent, array({{ resequencer._version_json('extra', {'kept': kept}) }}), array()) as memory
    from _states
{%- endmacro %}

{% macro _inner_version_json(spec) -%}
    {#- An inner version leaves out what it shares with the next one. So a value is stored once, and an update of the row reaches it. -#}
    {%- set differs, is_null = {}, {} -%}
    {%- for name in spec.payload -%}
        {%- set own, next = 'one.payload.' ~ resequencer.quoted_name(name), 'next.payload.' ~ resequencer.quoted_name(name) -%}
        {%- set is_equal = resequencer.exact_json('array(' ~ own ~ ')') ~ ' = ' ~ resequencer.exact_json('array(' ~ next ~ ')') -%}
        {%- do differs.update({name: 'if(' ~ is_equal ~ ', null, ' ~ own ~ ')'}) -%}
        {%- do is_null.update({name: own ~ ' is null and ' ~ next ~ ' is not null'}) -%}
    {%- endfor -%}
    {{ resequencer._version_json('one.extra', {
        'schema_hash': 'nullif(one.extra.schema_hash, next.extra.schema_hash)',
        'payload_hash': 'nullif(one.extra.payload_hash, next.extra.payload_hash)',
        'differs': resequencer.struct_of(differs),
        'nulls': 'nullif(' ~ resequencer.names_where(is_null) ~ ', array())',
    }) }}
{%- endmacro %}

{% macro _with_newest_versions(spec, feed, kept, supplies) -%}
    {#-
        A row of latest_state remembers the newest version, those that tie with it, and the source of each kept value.
        The delete that a truncate has caused stands for the version that it ended.
    -#}
    {%- set contents = {'kept': 'if(is_current, ' ~ kept ~ ', null)', 'supplies': 'if(is_current or can_move, null, supplies)'} -%}
    {%- if feed.can_move -%}
        {%- do contents.update({'payload': 'if(can_move, payload, null)', 'diagnostics': 'if(can_move, extra.diagnostics, null)'}) -%}
    {%- endif -%}
    with _flagged_states as (

        select
            *,
            {{ resequencer.names_where(supplies) }} as supplies,
            sort_key <=> max(sort_key) over whole or {{ feed.is_needed }} as is_needed,
            not is_current and ({{ feed.can_move or 'false' }}) is true as can_move
        from _states
        window whole as (partition by bucket, row_key)

    )

    select *, collect_list({{ resequencer._version_json('extra', contents) }}) over (partition by bucket, row_key) as memory
    {%- if supplies and not spec.loaded_at %}
    -- Every run reads the ties of a source again. They would look like corrections if they were forgotten.
    from (
        select *, collect_list(if(size(supplies) > 0, sort_key, null)) over (partition by bucket, row_key) as sources from _flagged_states
    )
    where is_needed or can_move or size(supplies) > 0 or is_tied and array_contains(sources, sort_key)
    {%- else %}
    from _flagged_states
    where is_needed or can_move or size(supplies) > 0
    {%- endif %}
{%- endmacro %}

{% macro _version_json(extra, contents) -%}
    {%- set values = {'is_deleted': 'if(' ~ extra ~ '.is_deleted, true, null)', 'payload_hash': extra ~ '.payload_hash'} -%}
    {%- for name in resequencer.version_facts() -%}{%- do values.update({name: extra ~ '.' ~ name}) -%}{%- endfor -%}
    {{ resequencer.exact_json(resequencer.with_stored_keys(resequencer.version_keys(), dict(values, **contents))) }}
{%- endmacro %}

{% macro columns_for_next_run(spec, feed, previous_run) -%}
    {#-
        The last columns of an incremental model. JSON lets the order values, the model and later releases gain fields.
          _checksum    of the key's changes in the run that wrote the row. It also stops a merge that would damage the table
          _definition  a hash of the arguments that must not change
          _remembered  the array of states_with_memory
          _last_run    the facts about the whole model that previous_state_run reads
          _last_load   the newest load that the run had read for this key, or else its cursor
    -#}
    {%- set order_types = [] -%}
    {%- for sql, field in resequencer.order_values(spec, feed) -%}
        {%- do order_types.append('typeof(extra.' ~ field ~ ')') -%}
    {%- endfor -%}
    {%- set last_run = {
        'input_config_hash': resequencer.input_config_hash(spec, feed),
        'order_types': 'cast(array(' ~ order_types | join(', ') ~ ') as array<string>)',
    } -%}
    {%- do last_run.update({'text_kinds': 'array(' ~ resequencer.text_literals(feed.text_kinds.values()) ~ ')'}) if feed.has_text -%}
    {%- if spec.truncated_when -%}
        {%- do last_run.update({'truncates': 'if(is_current, ' ~ resequencer.truncates_as_json('truncates') ~ ', null)'}) -%}
    {%- endif -%}
    {%- if spec.loaded_at -%}
        {%- do last_run.update({
            'load_type': 'coalesce(extra.key_summary.load_type, ' ~ resequencer.sql_text(previous_run.cursor.type) ~ ')',
            'ignores_load': previous_run.ignores_load | lower,
        }) -%}
    {%- endif -%}
    {%- if previous_run.cursor.digest -%}
        {#- The digest is long, so only the keys with the lowest bucket have it. -#}
        {%- set lowest = previous_run.lowest_bucket -%}
        {%- set digest -%}
            if(
                is_current and bucket <= {{ resequencer.lowest_read_bucket() if lowest is none else lowest }},
                '{{ previous_run.cursor.digest | tojson | string | replace(' ', '') }}', null
            )
        {%- endset -%}
        {%- do last_run.update({'digest': digest}) -%}
    {%- endif -%}
    {%- for name, type in resequencer.unused_columns().items() if '_oldest' in previous_run.types %}
    {{ type }}(null) as {{ name }},
    {%- endfor %}
    {%- set stops = resequencer._stop_before_damage(spec) %}
    {{ 'case' ~ stops ~ '\n    else extra.key_summary.checksum end' if stops else 'extra.key_summary.checksum' }} as _checksum,
    {{ resequencer.definition_hashes(feed) | last }} as _definition,
    '[' || array_join(memory, ',') || ']' as _remembered,
    to_json({{ resequencer.with_stored_keys(resequencer.last_run_keys(), last_run) }}) as _last_run,
    greatest(extra.key_summary.load, {{ previous_run.cursor.reached | tojson }}) as _last_load
{%- endmacro %}

{% macro _stop_before_damage(spec) -%}
    {%- for name in spec.key if not spec.columns %}
    {%- set column = resequencer.quoted_name(name) %}
    when state.{{ column }} <> row_key.{{ column }}
        then raise_error('A key is text, but not UTF-8. Fix: give the argument columns, because the input is no table or view.')
    {%- endfor %}
    {%- if spec.is_history %}
    when is_current and version_number < extra.key_summary.stored_version_count then raise_error({{ resequencer.sql_text(
        'The history of a key in ' ~ model.name ~ ' would get shorter, and a merge cannot delete rows. The input has corrected or lost'
        ~ ' rows of a key. Fix: restore them, or use --full-refresh if the input has all changes. The key: '
    ) }} || to_json(row_key))
    {%- endif %}
{%- endmacro %}
