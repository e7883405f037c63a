{% macro rows_of_changed_keys(spec, feed, previous_run) -%}
    {#-
        Each row has either the struct `change` or the struct `stored`. Only the rows of changed keys are shuffled.
        Keys are hashed into a limited number of slots for that, because a list of slots can be broadcast and a list of keys cannot.
    -#}
    {%- set slot_count = [[previous_run.key_count * 16, 4096] | max, resequencer.bucket_count()] | min -%}
    {%- set rewrites_unchanged = spec.truncated_when or previous_run.rewrites_all or previous_run.cursor.has_passed_loads -%}
    with _input_and_stored as (

        -- A stored row has the negative checksum of the changes that the last run read. So the sum of an unchanged key is 0.
        select *, {{ resequencer.bucket_of('row_key') }} as bucket
        from (
            select
                row_key,
                false as is_stored,
                {{ resequencer.change_checksum(spec, feed) }} as checksum,
                is_truncate,
                {{ resequencer.is_new_truncate(spec, previous_run) }} as is_new_truncate,
                struct({{ resequencer.version_facts() | join(', ') }}, is_deleted, payload, diagnostics, load_type
                    {{- ', faults' if feed.bad_rows == 'check_in_query' and feed.faults }}) as change,
                null as stored
            from _changes
            union all
            select
                {{ resequencer.struct_of(resequencer.named_columns(spec.key)) }} as row_key,
                true as is_stored,
                {% if spec.is_history %}if(is_current, -_checksum, 0){% else %}-_checksum{% endif %} as checksum,
                false as is_truncate,
                false as is_new_truncate,
                null as change,
                {{ resequencer._stored_row(spec, feed, previous_run) }} as stored
            from {{ previous_run.rows }}
        )

    ),

    _slots as (

        select
            bucket % {{ slot_count }} as slot,
            {%- if previous_run.cursor.load is not none or previous_run.rewrites_all %}
            true as has_changed,
            {%- else %}
            not min(is_stored) and sum(if(is_truncate, 0, checksum)) <> 0 as has_changed,
            {%- endif %}
            {{ previous_run.rewrites_all | lower }} as is_forced,
            max(is_new_truncate) as has_new_truncate
        from _input_and_stored
        {%- if previous_run.cursor.load is not none %}
        -- Most keys of new loads have changed, so their comparison is not worth a further scan of the model.
        where not is_stored
        {%- endif %}
        group by 1
        {%- if previous_run.cursor.has_passed_loads %}
        union all
        -- The stored keys of one slot are written again, so that the model keeps the cursor even if no key has changed.
        select {{ (previous_run.lowest_bucket or 0) % slot_count }} as slot,
            true as has_changed, true as is_forced, false as has_new_truncate
        {%- endif %}

    ),

    _changed_slots as (

        {% if rewrites_unchanged -%}
        select changed_slot, max(is_forced or has_new_truncate) as changes_all
        from _slots
        lateral view explode(if(has_new_truncate, sequence(0L, {{ slot_count - 1 }}), array(slot))) every as changed_slot
        where has_changed or has_new_truncate
        group by changed_slot
        {%- else -%}
        select slot as changed_slot from _slots where has_changed
        {%- endif %}

    ),

    _compared_keys as (

        select /*+ broadcast(_changed_slots) */
            *,
            case
                when count(stored.version_number) over whole > max(stored.version_number) over whole
                    then raise_error({{ resequencer.sql_text(resequencer.stored_twice_error()) }} || to_json(row_key))
                else not min(is_stored) over whole and sum(checksum) over whole <> 0
            end as has_changed,
            {{ resequencer.key_summary('change.load', 'change.load_type', 'if(is_stored, 0, checksum)', 'stored.version_number') }}
                as key_summary
        from _input_and_stored
        {%- if rewrites_unchanged %}
        inner join _changed_slots on bucket % {{ slot_count }} = changed_slot
        {%- else %}
        -- Spark applies a semi join while it reads the input and the model.
        left semi join _changed_slots on bucket % {{ slot_count }} = changed_slot
        {%- endif %}
        where not is_truncate
        window whole as (partition by bucket, row_key)

    )

    select * from _compared_keys
    where has_changed {% if rewrites_unchanged %}or changes_all{% endif %}
{%- endmacro %}

{% macro key_summary(load, load_type, checksum, stored_version_number) -%}
    {#- SQL over the window `whole`: the facts about a key that columns_for_next_run needs. -#}
    struct(
        sum({{ checksum }}) over whole as checksum,
        max({{ resequencer.load_for_cursor(load, load_type) }}) over whole as load,
        max({{ load_type }}) over whole as load_type,
        max({{ stored_version_number }}) over whole as stored_version_count
    )
{%- endmacro %}

{% macro bucket_count() -%}
    {%- do return(1048576) -%}
{%- endmacro %}

{% macro bucket_of(key) -%}
    {#- SQL for a short hash of a key. Sorting by it first is faster. -#}
    ({{ resequencer.hash_of_key(key) }} & {{ resequencer.bucket_count() - 1 }})
{%- endmacro %}

{% macro lowest_read_bucket() -%}
    (select min({{ resequencer.bucket_of('row_key') }}) from _changes where not is_truncate)
{%- endmacro %}

{% macro _stored_row(spec, feed, previous_run) -%}
    {#- SQL for a struct of a model's row. A column that the model lacks is null. -#}
    {%- set payload, diagnostics = {}, {} -%}
    {%- for name in spec.payload -%}
        {%- do payload.update({name: resequencer.stored_column(name, previous_run.types) if name in spec.columns else 'false'}) -%}
    {%- endfor -%}
    {%- for name in feed.diagnostics -%}
        {%- do diagnostics.update({name: resequencer.stored_column(name, previous_run.types)}) -%}
    {%- endfor -%}
    struct(
        {% if payload %}{{ resequencer.struct_of(payload) }}{% else %}struct(*){% endif %} as payload,
        {{ resequencer.struct_or_null(diagnostics) }} as diagnostics,
        {% if spec.is_history %}version_number{% else %}1{% endif %} as version_number,
        is_deleted,
        {{ resequencer.stored_column('_remembered', previous_run.types) }} as remembered
    )
{%- endmacro %}
