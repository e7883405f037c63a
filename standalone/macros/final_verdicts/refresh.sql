{% macro refresh_of_verdicts(relation, rule) -%}
    {#- The `rows` that a run reads, and the `guard` of check_refresh. A full refresh may add the expired rows to the input. -#}
    {%- set types = resequencer.types_of_replaced_table() -%}
    {%- set names = resequencer.verdict_names(rule.prefix, is_sorted=true) -%}
    {#- A call without final verdicts may pass on the columns of such a model, but not with its own prefix. -#}
    {%- set has_verdicts = modules.re.search('settled_run\\b', types | join(' ')) if rule.loaded_at else names.settled_run in types -%}
    {%- if not has_verdicts -%}{%- do return({'rows': relation, 'guard': none}) -%}{%- endif -%}

    {%- set expired = resequencer._expired_rows(relation, rule, resequencer.known_columns(relation), types) -%}
    {%- set can_keep = rule.loaded_at and names.last_run in types and resequencer.can_read_replaced_table() -%}
    {%- if can_keep and resequencer.expired_rows_choice() == 'keep' and not resequencer.is_partial_run() -%}
        {%- do return({'rows': resequencer._with_expired_rows(relation, rule, names, types, expired), 'guard': none}) -%}
    {%- endif -%}
    {%- set arguments = rule.sequence + rule.message_id + [rule.number, rule.arrived_at, rule.loaded_at] -%}
    {%- set can_ask = resequencer.can_be_queried(relation, arguments) -%}
    {%- do return({'rows': relation, 'guard': resequencer.check_refresh('select count(*) from (' ~ expired ~ ')', can_ask, can_keep)}) -%}
{%- endmacro %}

{% macro _expired_rows(relation, rule, columns, types) -%}
    {#-
        The query of the stored rows that the input lacks. A row is known by its sequence, its number, its id and its load, as in a run.
        Its other values may have been edited. An argument does not count if it needs a column that the model has never stored.
    -#}
    {%- set arguments = rule.sequence + rule.message_id + [rule.number, rule.loaded_at or rule.arrived_at] -%}
    {%- set unstored = [] -%}
    {%- for name in columns or arguments | map('trim', '`') if resequencer.stored_column(name, types) == 'null' -%}
        {%- do unstored.append(name) if columns or modules.re.fullmatch('[A-Za-z_]\\w*', name) -%}
    {%- endfor -%}
    {%- set identity = [] -%}
    {%- for sql in arguments -%}
        {%- if resequencer.columns_not_named_in(unstored, [sql]) == unstored and '_metadata.' not in sql -%}
            {%- set as_number = resequencer.number_of(dict(rule, types={}), sql) -%}
            {%- do identity.append(resequencer.load_number(sql) if loop.last else as_number if loop.revindex == 2 else sql) -%}
        {%- elif loop.last -%}
            {#- Without a load, a new row could be taken for an expired one. -#}
            {%- do return('select * from ' ~ this) -%}
        {%- endif -%}
    {%- endfor -%}

        select stored.*
        from (
            select
                *,
                {%- for sql in identity %}
                {{ sql }} as _stored_{{ loop.index }},
                {%- endfor %}
                row_number() over (partition by {{ identity | join(', ') }} order by 1) as _copy
            from {{ this }}
        ) as stored
        left join (
            select {% for sql in identity %}{{ sql }} as _input_{{ loop.index }}, {% endfor %}count(*) as _copies
            from {{ relation }}
            group by {{ range(1, identity | length + 1) | join(', ') }}
        ) on {% for sql in identity %}{{ ' and ' if not loop.first }}_stored_{{ loop.index }} <=> _input_{{ loop.index }}{% endfor %}
        where _copy > coalesce(_copies, 0)
{%- endmacro %}

{% macro _with_expired_rows(relation, rule, names, types, expired) -%}
    {#- The input and the expired rows as one relation. Their columns must fit together as in a later run. -#}
    {%- set schema = resequencer.input_schema(relation, rule, names, types) -%}
    {%- set stops = resequencer.stop_at_changed_input(schema) | trim -%}
    (
        select _row.*
        from (
            select {{ schema.input_row }} as _row from {{ relation }}{% if stops %} where case {{ stops }} else true end{% endif %}
            union all
            select {{ schema.stored_row }} from ({{ expired }})
        )
    )
{%- endmacro %}
