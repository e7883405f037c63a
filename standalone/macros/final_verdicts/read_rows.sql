{% macro read_rows(relation, rule, previous_run) -%}
    {#-
        The columns of typed_rows, and these:
          load, load_type  the row's load
          is_stored        whether the row comes from the model
          row_key          the key of a pending row
          is_held          whether it waits for a lower number. Other pending rows wait for the clock
    -#}
    {%- set names, cursor, schema = previous_run.names, previous_run.cursor, previous_run.schema -%}
    {%- set load = resequencer.load_number(rule.loaded_at, cursor.input_type) -%}
    {%- set arrivals -%}
        select {{ resequencer.microseconds_of_time(rule.arrived_at) }} as us from {{ relation }} where {{ cursor.unread_filter }}
        {%- if previous_run.exists %}
        union all
        select {{ names.arrived_us }} from {{ this }} where {{ names.settled_run }} is null
        {%- endif %}
    {%- endset -%}
    {%- set rule = resequencer.with_clock(rule, 'select timestamp_micros(us) as at from (' ~ arrivals ~ ')') -%}
    {%- set checked_load -%}
        case
            {{ resequencer.stop_at_changed_input(schema) }}
            when typeof({{ rule.loaded_at }}) = 'timestamp' and {{ load }} = unix_micros(now()) then raise_error(
                'The argument loaded_at is the time of this query, so every run would store all rows again.'
                || ' Fix: give a load time or a load number that is stored with each row.'
            )
            else {{ load }}
        end
    {%- endset -%}
    select * from ({{ resequencer.typed_rows(relation ~ ' where ' ~ cursor.unread_filter, rule, schema.input_row, {
        'load': checked_load,
        'load_type': resequencer.type_of_load(rule.loaded_at, cursor.input_type),
        'is_stored': 'false',
        'row_key': 'string(null)',
        'is_held': 'false',
    }) }})
    {%- if previous_run.run == 0 and resequencer.is_incremental_model()
        and (resequencer.has_pre_hook() or not resequencer.can_be_queried(relation)) %}
    where not {{ resequencer.error_without_valid_rows(relation, rule) }}
    {%- endif %}
    {%- if previous_run.exists %}
    union all
    {#- Unlike the partition column `verdict`, `settled_run` lets Spark skip files for both conditions. #}
    {%- set stored_rows -%}
        {{ this }} where {{ (not resequencer.is_partial_run()) | lower }}
        and ({{ names.settled_run }} is null or {{ cursor.unread_filter }})
    {%- endset %}
    {{ resequencer.typed_rows(stored_rows, dict(rule, arrived_at='timestamp_micros(' ~ names.arrived_us ~ ')'), schema.stored_row, {
        'load': load,
        'load_type': resequencer.type_of_load(rule.loaded_at, cursor.input_type),
        'is_stored': 'true',
        'row_key': 'if(' ~ names.settled_run ~ ' is null, ' ~ names.row_key ~ ', null)',
        'is_held': names.reason ~ " in ('waiting_for_predecessor', 'baking')",
    }) }}
    {%- endif %}
{%- endmacro %}
