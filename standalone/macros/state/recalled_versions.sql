{% macro recalled_versions(spec, feed, previous_run, schema) -%}
    {#- Unpacks each stored row of `_changed_keys` into its remembered versions. This is the reverse of memory.sql. -#}
    {%- set keys = resequencer.version_keys() -%}
    {%- set remembered = resequencer.fields_of_stored(keys, 'one') -%}
    {%- set has_payloads = spec.track or (feed.can_move and not spec.is_history) -%}

    {%- set example = {'is_deleted': 'true', 'payload_hash': '0L', 'kept': "array('')", 'supplies': "array('')"} -%}
    {%- for name in resequencer.version_facts() -%}{%- do example.update({name: 'change.' ~ name}) -%}{%- endfor -%}
    {%- if has_payloads -%}
        {%- do example.update({'payload': 'payload', 'diagnostics': 'change.diagnostics'}) -%}
    {%- endif -%}
    {%- if spec.track -%}
        {%- do example.update({'differs': 'payload', 'nulls': "array('')"}) -%}
        {%- for name in ['schema_hash', 'payload_hash'] -%}
            {%- do remembered.update({name: 'last(' ~ remembered[name] ~ ', true) over backwards'}) -%}
        {%- endfor -%}
    {%- endif -%}
    {%- set json = resequencer.with_sortable_texts('stored.remembered', feed, previous_run.runs) -%}
    {%- set versions = resequencer.from_exact_json(json, 'array(' ~ resequencer.with_stored_keys(keys, example) ~ ')') -%}

    {%- set unpacked %}
        -- One row per change, and per remembered version. `one` is null for a change. A stored row lends its values to its versions.
        select bucket, row_key, key_summary, is_stored, change, stored, payload, one, position
        from (
            select *, if(is_stored, {{ resequencer._payload_of_stored_row(spec, previous_run.types, schema) }}, change.payload) as payload
            from _changed_keys
        )
        lateral view outer posexplode({{ versions }}) remembered as position, one
        where not is_stored or one is not null
    {%- endset %}

    select
        bucket, row_key, key_summary, is_stored,
        {%- for name in resequencer.version_facts() %}
        if(is_stored, {{ remembered[name] }}, change.{{ name }}) as {{ name }},
        {%- endfor %}
        if(is_stored, {{ remembered.is_deleted }} is true, change.is_deleted) as is_deleted,
        if(is_stored, {{ remembered.payload_hash }}, {{ resequencer.payload_hash(spec, previous_run.ignored_columns) }}) as payload_hash,
        {% if spec.is_history %}{{ remembered.is_deleted }} is null{% else %}not stored.is_deleted{% endif %}
            {%- for name in ['kept', 'supplies', 'payload', 'differs'] if name in example %} and {{ remembered[name] }} is null{% endfor %}
            as has_values_of_row,
        coalesce({% if has_payloads %}{{ remembered.diagnostics }}, {% endif %}stored.diagnostics, change.diagnostics) as diagnostics,
        {{ resequencer._payload_of_version(spec, remembered, has_payloads, previous_run.types) }} as payload
    from ({{ unpacked }})
    {%- if spec.track %}
    window backwards as (partition by bucket, row_key, stored.version_number order by position desc rows unbounded preceding)
    {%- endif %}
{%- endmacro %}

{% macro _payload_of_stored_row(spec, stored_types, schema) -%}
    {#- SQL for the row's values, in the type of a change's payload. JSON matches the fields of a struct by their names. -#}
    {%- if not spec.payload -%}{%- do return(resequencer._payload_without_names(spec, stored_types)) -%}{%- endif -%}
    {%- set fields = {} -%}
    {%- for name in spec.payload -%}
        {%- set field, type = resequencer.quoted_name(name), stored_types.get(name, '') -%}
        {%- set value = 'stored.payload.' ~ field -%}
        {%- if 'struct<' in type and name not in schema.same_types and not resequencer.is_changed_by_json(type) -%}
            {%- set json = resequencer.exact_json('array(' ~ value ~ ')') -%}
            {%- set value = resequencer.from_exact_json(json, 'array(change.payload.' ~ field ~ ')') ~ '[0]' -%}
        {%- endif -%}
        {%- do fields.update({name: value}) -%}
    {%- endfor -%}
    {{ resequencer.struct_of(fields) }}
{%- endmacro %}

{% macro _payload_without_names(spec, stored_types) -%}
    {#- JSON also matches the columns of a CTE. It heeds case, so each stored column gets the spelling that the CTE has now. -#}
    {%- set pairs = [] -%}
    {%- for name in stored_types if name not in spec.added_columns -%}
        {%- set pattern = resequencer.sql_text('[<,](' ~ resequencer.pattern_of_text(name) | trim ~ '):') -%}
        {%- set pair -%}
            if(
                typeof(change.payload) rlike {{ pattern }}, {{ resequencer.sql_text(name) }},
                regexp_extract(typeof(change.payload), '(?iu)' || {{ pattern }})
            ),
            stored.payload.{{ resequencer.quoted_name(name) }}
        {%- endset -%}
        {%- do pairs.append(pair) -%}
    {%- endfor -%}
    {{ resequencer.from_exact_json(resequencer.exact_json('named_struct(' ~ pairs | join(', ') ~ ')'), 'change.payload') }}
{%- endmacro %}

{% macro _payload_of_version(spec, remembered, has_payloads, stored_types) -%}
    {#- SQL for the values that a version had when it was read. It leaves a kept value as it was, unless it supplies that value. -#}
    {%- set fields = {} -%}
    {%- for name in spec.payload -%}
        {%- set text, type = resequencer.sql_text(name), stored_types.get(name, '') -%}
        {%- set value = 'payload.' ~ resequencer.quoted_name(name) -%}
        {#- All versions of a period have the row's tracked values. -#}
        {%- if has_payloads and name not in spec.track -%}
            {%- set value -%}
                if({{ remembered.payload }} is null, {{ value }}, {{ resequencer._field_of_json(remembered.payload, name, type) }})
            {%- endset -%}
        {%- endif -%}

        {%- set is_kept -%}
            array_contains({{ remembered.kept }}, {{ text }}) or not array_contains({{ remembered.supplies }}, {{ text }})
        {%- endset -%}
        {%- if name not in spec.columns -%}
            {%- set value = '(' ~ is_kept ~ ' or ' ~ value ~ ') is true' -%}
        {%- elif name in spec.filled -%}
            {%- set value = 'if(' ~ is_kept ~ ', null, ' ~ value ~ ')' -%}
        {%- endif -%}

        {%- if spec.track and name not in spec.track -%}
            {%- set differing = resequencer._field_of_json(remembered.differs, name, type) -%}
            {%- set value -%}
                (last(case
                    when {{ remembered.differs }} is null then array({{ value }})
                    when {{ differing }} is not null or array_contains({{ remembered.nulls }}, {{ text }}) then array({{ differing }})
                end, true) over backwards)[0]
            {%- endset -%}
        {%- endif -%}
        {%- do fields.update({name: value}) -%}
    {%- endfor -%}
    {% if fields %}{{ resequencer.struct_of(fields) }}{% else %}payload{% endif %}
{%- endmacro %}

{% macro _field_of_json(struct, name, stored_type) -%}
    {%- if resequencer.is_changed_by_json(stored_type) -%}
        cast({{ struct }}.{{ resequencer.quoted_name(name) }} as {{ stored_type }})
    {%- else -%}
        {{ struct }}.{{ resequencer.quoted_name(name) }}
    {%- endif -%}
{%- endmacro %}
