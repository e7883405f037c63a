{% macro recalled_versions(spec, feed, previous_run) -%}
    {#- Unpacks each stored row of `_changed_keys` into its remembered versions. This is the reverse of memory.sql. -#}
    {%- set keys = resequencer.version_keys() -%}
    {%- set remembered = resequencer.fields_of_stored(keys, 'one') -%}
    {%- set has_payloads = spec.track or (feed.can_move and not spec.is_history) -%}

    {%- set example = {'is_deleted': 'true', 'payload_hash': '0L', 'kept': "array('')", 'supplies': "array('')"} -%}
    {%- for name in resequencer.version_facts() -%}{%- do example.update({name: 'change.' ~ name}) -%}{%- endfor -%}
    {%- if has_payloads -%}
        {%- do example.update({'payload': 'change.payload', 'diagnostics': 'change.diagnostics'}) -%}
    {%- endif -%}
    {%- set versions = resequencer.from_exact_json('stored.remembered', 'array(' ~ resequencer.with_stored_keys(keys, example) ~ ')') -%}

    with _unpacked as (

        -- One row per change, and per remembered version. `one` is null for a change. A stored row lends its values to its versions.
        select
            bucket, row_key, key_summary, is_stored, change, stored, one,
            if(is_stored, {{ resequencer._payload_of_stored_row(spec) }}, change.payload) as payload
        from _changed_keys
        lateral view outer explode({{ versions }}) remembered as one
        where not is_stored or one is not null

    )

    select
        bucket, row_key, key_summary, is_stored,
        {%- for name in resequencer.version_facts() %}
        if(is_stored, {{ remembered[name] }}, change.{{ name }}) as {{ name }},
        {%- endfor %}
        if(is_stored, {{ remembered.is_deleted }} is true, change.is_deleted) as is_deleted,
        if(is_stored, {{ remembered.payload_hash }}, {{ resequencer.payload_hash(spec, previous_run.ignored_columns) }}) as payload_hash,
        {% if spec.is_history %}{{ remembered.is_deleted }} is null{% else %}not stored.is_deleted{% endif %}
            and nvl({{ remembered.kept }}, {{ remembered.supplies }}) is null
        {%- if has_payloads %} and {{ remembered.payload }} is null as has_values_of_row,
        coalesce({{ remembered.diagnostics }}, stored.diagnostics, change.diagnostics) as diagnostics,
        {%- else %} as has_values_of_row,
        coalesce(stored.diagnostics, change.diagnostics) as diagnostics,
        {%- endif %}
        {{ resequencer._payload_of_version(spec, remembered, has_payloads, previous_run.types) }} as payload
    from _unpacked
{%- endmacro %}

{% macro _payload_of_stored_row(spec) -%}
    {#- SQL for the row's values, in the type of a change's payload. If the names of the columns are not known, JSON matches them. -#}
    {%- if spec.payload -%}
        stored.payload
    {%- else -%}
        {{ resequencer.from_exact_json(resequencer.exact_json('stored.payload'), 'change.payload') }}
    {%- endif -%}
{%- endmacro %}

{% macro _payload_of_version(spec, remembered, has_payloads, stored_types) -%}
    {#- SQL for the values that a version had when it was read. It leaves a kept value as it was, unless it supplies that value. -#}
    {%- set fields = {} -%}
    {%- for name in spec.payload -%}
        {%- set field, text = resequencer.quoted_name(name), resequencer.sql_text(name) -%}
        {%- set is_kept -%}
            array_contains({{ remembered.kept }}, {{ text }}) or not array_contains({{ remembered.supplies }}, {{ text }})
        {%- endset -%}
        {%- set value -%}
            {%- if not has_payloads -%}
                payload.{{ field }}
            {%- elif resequencer.is_changed_by_json(stored_types.get(name, '')) -%}
                if({{ remembered.payload }} is null, payload.{{ field }},
                    cast({{ remembered.payload }}.{{ field }} as {{ stored_types[name] }}))
            {%- else -%}
                if({{ remembered.payload }} is null, payload.{{ field }}, {{ remembered.payload }}.{{ field }})
            {%- endif -%}
        {%- endset -%}
        {%- if name not in spec.columns -%}
            {%- do fields.update({name: '(' ~ is_kept ~ ' or ' ~ value ~ ') is true'}) -%}
        {%- elif name in spec.filled -%}
            {%- do fields.update({name: 'if(' ~ is_kept ~ ', null, ' ~ value ~ ')'}) -%}
        {%- else -%}
            {%- do fields.update({name: value}) -%}
        {%- endif -%}
    {%- endfor -%}
    {% if fields %}{{ resequencer.struct_of(fields) }}{% else %}payload{% endif %}
{%- endmacro %}
