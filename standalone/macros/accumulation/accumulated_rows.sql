{% macro accumulated_rows(plan) -%}
    {#-
        The query of accumulate, from a plan_of_accumulation. Appending to an array copies it, so no array collects all states.
        One pass over a sequence finds only the state before each part of 16 rows. A second pass runs within the parts.
    -#}
    {%- set names, is_continued = plan.releases.names, plan.run > 1 -%}
    {%- set position, key, step = names.release_position, resequencer.key_of_state(plan.sequence), resequencer.next_state(plan) -%}
    {%- set hash, initial = resequencer.hash_of_key('_state_key'), resequencer.initial_entries(plan) -%}
    {{ resequencer.note_for_hooks(plan.run, 'accumulate', plan.has_upkeep) if plan.store }}
    select * from (
    with _released as (

        {{ resequencer.unread_releases(plan.releases, plan.cursor) | indent(4) }}
            and {{ position }} is not null

    ),

    _keyed_rows as (

        select {{ key }} as _state_key, {{ resequencer.row_for_step(plan) }} as _row from _released

    ),

    _parts as (

        -- One row is up to 16 rows of a sequence, in their order.
        select _state_key, {{ resequencer._in_order('_row', position) }} as _rows
        from _keyed_rows
        group by {{ hash }}, _state_key, _row.{{ position }} div 16

    ),

    _sequences as (

        select
            _state_key,
            {{ resequencer._in_order('struct(_rows[0].' ~ position ~ ' as first, _rows)', 'first') }}._rows as _parts,
            min(_rows[0].{{ position }}) as _first,
            max(element_at(_rows, -1).{{ position }}) as _last,
            sum(size(_rows)) as _count,
            sum(size(array_distinct(_rows.{{ position }}))) as _distinct_count
        from _parts
        group by {{ hash }}, _state_key

    ),

    {% if is_continued -%}
    {{ resequencer.stored_states(plan, plan.summary, plan.run - 1) }},

    _newest_states as (

        {{ resequencer.newest_states('_stored_states left semi join _keyed_rows on _stored_states._state_key = _keyed_rows._state_key') }}

    ),

    {% endif -%}
    _begun as (

        -- Each sequence continues from its stored state, if its new rows follow that one.
        select
            _sequences._state_key,
            {{ resequencer.misfit_text() }} as _misfit,
            {%- set stored_position = 'nvl(_state_position, 0)' if is_continued else '0' %}
            case
                when _first <= {{ stored_position }} or _distinct_count < _count
                    then raise_error({{ resequencer._repeated_rows_error(plan.releases.relation) }})
                {%- if plan.has_all_rows %}
                when _last > {{ stored_position }} + _count
                    then raise_error({{ resequencer.missing_rows_error(plan.releases.relation, '_sequences._state_key') }})
                {%- endif %}
                else _parts
            end as _parts,
            {%- if is_continued and plan.types %}
            nvl(cast(_state as {{ resequencer.type_of_state(plan.types) }}), {{ initial }}) as _start
            {%- else %}
            {{ 'nvl(_state, ' ~ initial ~ ')' if is_continued else initial }} as _start
            {%- endif %}
        from _sequences
        {%- if is_continued %}
        left join _newest_states on _sequences._state_key = _newest_states._state_key
        {%- endif %}

    ),

    _started_parts as (

        -- The first pass. It leaves out the last part, because no further one starts after it.
        select
            _state_key,
            _misfit,
            inline(arrays_zip(_parts, concat(array(_start),
                {% call resequencer.fold_in_parts(
                    'slice(_parts, 1, size(_parts) - 1)', 'struct(_start as newest, slice(array(_start), 1, 0) as starts)',
                    ['newest', 'starts'], {'starts': 'true'}
                ) -%}
                (_before, _rows) -> aggregate(
                    _rows, _before.newest, (previous, row) -> {{ step }},
                    _after -> struct(_after as newest, _before.starts || array(_after) as starts)
                )
                {%- endcall %}.starts
            ))) as (_rows, _start)
        from _begun

    ),

    _states as (

        -- The second pass gives the state after each row of a part.
        -- Spark generates no code within zip_with. A step's code would be too long for the JVM to compile.
        select
            {{ resequencer.numbered_struct(['_state_key', '_rows[0].' ~ position ~ ' div 16']) }} as _part_key,
            _rows.{{ position }} as _part_positions,
            zip_with(array(_rows), array(_start), (_part, _first) -> aggregate(
                _part,
                array(_first),
                (_so_far, row) -> _so_far || array({{ resequencer.with_large_value('previous', 'element_at(_so_far, -1)', step) }})
            ))[0] as _part_states
        from _started_parts

    )

    {% set state = '_part_states[int(array_position(_part_positions, ' ~ position ~ '))]' -%}
    -- With this hint, a step fails before the write begins. Spark would otherwise bury its error in a long trace.
    select /*+ merge(_states) */
        _released.*,
        {%- for name in plan.step %}
        {{ state }}.`{{ name }}` as `{{ name }}`{{ ',' if plan.store or not loop.last }}
        {%- endfor %}
        {%- if plan.store %}
        {{ plan.run }}L as {{ names.state_run }},
        {{ plan.definition }}L as {{ names.state_definition }}
        {%- endif %}
    from _released
    {%- set part_key = resequencer.numbered_struct([key, position ~ ' div 16']) %}
    inner join _states
        on {{ resequencer.hash_of_key(part_key) }} = {{ resequencer.hash_of_key('_part_key') }}
        and {{ part_key }} = _part_key
    )
{%- endmacro %}

{% macro missing_rows_error(relation, key) -%}
    {{ resequencer.sql_text(model.name ~ ' needs every released row, but ' ~ relation ~ ' lacks some of the sequence ') }}
    || string({{ key }}) || '. They were deleted, replaced or filtered out. Fix: restore them, and filter in the step.'
    || ' If you have deleted them only from this model, run it with --full-refresh.'
{%- endmacro %}

{% macro _repeated_rows_error(relation) -%}
    {{ resequencer.sql_text(relation ~ ' gives a release position twice in the sequence ') }} || string(_sequences._state_key)
    || {{ resequencer.sql_text(
        '. Fix: give the argument sequence as in the call of resequence.'
        ~ ' If you have erased or deleted that sequence, and it has begun again, delete it from ' ~ model.name ~ ', too.'
    ) }}
{%- endmacro %}

{% macro _in_order(struct, field) -%}
    {#- SQL that collects a group's structs in the order of one field. sort_array would refuse a struct with a map. -#}
    array_sort(collect_list({{ struct }}), (_one, _other) -> int(sign(_one.{{ field }} - _other.{{ field }})))
{%- endmacro %}
