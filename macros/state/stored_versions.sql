{% macro stored_layout(ruleset, spec) -%}
    {#-
        Where a ruleset's incremental model stores the fields of `own`. dbt can add columns, but no fields of a struct.
        So the struct keeps the fields of the first run, and each later field gets a column `_own_<name>`.
          own          SQL for the stored struct
          added        the later fields
          existing     the model's columns before this run
          definitions  the hashes of the arguments in the first run and after each added column
    -#}
    {%- set existing = table_fields(this | string) if is_incremental() and is_incremental_model() else {} -%}
    {%- set version = existing.get('_version') if spec.is_history else existing.get('_versions', '')[6:-1] -%}
    {%- set first = path_names(fields_of_struct_type(type_at_path(version, ['own'])) | join(' ')) if version else spec.payload | list -%}
    {%- set added = spec.payload | reject('in', first) | list -%}

    {%- set new = added | select('in', spec.columns) | reject('in', existing) | list -%}
    {%- if new and config.get('on_schema_change') not in ['append_new_columns', 'sync_all_columns'] -%}
        {%- do setting_error(model.name, 'has the new column ' ~ new[0], "add on_schema_change='append_new_columns' to its config") -%}
    {%- endif -%}

    {%- set later, definitions, own = existing | select('in', added) | list + new, [], {} -%}
    {%- for count in range(later | length + 1) -%}{%- do definitions.extend(_definitions(ruleset, spec, later[count:])) -%}{%- endfor -%}
    {%- for name in first -%}{%- do own.update({name: 'payload.' ~ quoted_name(name)}) -%}{%- endfor -%}
    {%- do return({'own': struct_of(own), 'added': added, 'existing': existing, 'definitions': definitions}) -%}
{%- endmacro %}

{% macro _definitions(ruleset, spec, without) -%}
    {#- The hashes of the arguments without some columns. Stored rows have them, so their parts and their order must stay. -#}
    {%- set columns = dict(spec.columns.items() | rejectattr(0, 'in', without)) -%}
    {%- set filled = spec.filled | reject('in', without) | list if spec.filled | select('in', without) | list else spec.filled -%}
    {%- set more = ([spec.changed_at] if spec.is_history else []) + spec.unchanged_when.items() | rejectattr(0, 'in', without) | list -%}
    {%- do return(accepted_hashes(ruleset, columns, spec.deleted_when, filled, *more)) -%}
{%- endmacro %}

{% macro stored_versions(spec, layout) -%}
    {#- The query of the versions that this model has stored, in the columns of all_versions (ruleset_state). -#}
    {%- set own = {} -%}
    {%- for name in spec.payload -%}
        {%- set field, column = quoted_name(name), quoted_name('_own_' ~ name) -%}
        {%- if name not in layout.added -%}
            {%- set of_row = field if name in spec.columns else 'false' -%}
            {%- set value = '_version.own.' ~ field if spec.is_history else 'if(_one is null, ' ~ of_row ~ ', _one.own.' ~ field ~ ')' -%}
        {%- elif '_own_' ~ name in layout.existing -%}
            {%- set value = column if spec.is_history else 'get(' ~ column ~ ', coalesce(_place, 0))' -%}
        {%- else -%}
            {%- set value = 'null' -%}
        {%- endif -%}
        {%- do own.update({name: value if name in spec.columns else 'coalesce(' ~ value ~ ', false)'}) -%}
    {%- endfor -%}

    {%- if spec.is_history -%}
        select
            sequence_id, _version.epoch, _version.number, _version.key, _version.number, message_id, batch_id,
            array(0L, version_number), is_deleted, valid_from, {{ struct_of(own) }}
        from {{ this }}
    {%- else -%}
        select
            sequence_id,
            {%- for field in ['epoch', 'number', 'key', 'run_start'] %}
            if(_one is null, _version.{{ field }}, _one.{{ field }}),
            {%- endfor %}
            coalesce(_one.message_id, message_id), batch_id,
            array(0L, _place), coalesce(_one.is_deleted, is_deleted), null, {{ struct_of(own) }}
        from {{ this }}
        lateral view outer posexplode(_versions) remembered as _place, _one
    {%- endif -%}
{%- endmacro %}
