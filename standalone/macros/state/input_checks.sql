{% macro check_plain_input(spec, feed, previous_run) -%}
    {#- Checks the input of a new model, or the new loads of a stored one. Only a search for nulls is cheap in a whole input. -#}
    {%- set key = resequencer.key_columns(spec) if resequencer.is_incremental_model() else {} -%}
    {%- set expressions = key.values() | list + spec.order_by + [spec.truncated_when, spec.loaded_at] -%}
    {%- if (not previous_run.exists or previous_run.cursor.load is not none) and resequencer.can_be_queried(feed.relation, expressions) -%}
        {%- set rows = feed.unread_rows(feed, previous_run) ~ ' and (' ~ (spec.truncated_when or 'false') ~ ') is not true' -%}
        {%- do resequencer.check_changes(rows, key, spec.order_by) -%}
    {%- endif -%}
    {%- if spec.deleted_when and resequencer.can_be_queried(feed.relation, expressions + [spec.deleted_when]) -%}
        {%- do resequencer._check_deletes(spec, feed.unread_rows(feed, previous_run)) -%}
    {%- endif -%}
{%- endmacro %}

{% macro _check_deletes(spec, rows) -%}
    {%- set is_null = {} -%}
    {%- for part in spec.order_by -%}{%- do is_null.update({part: 'isnull(' ~ part ~ ')'}) -%}{%- endfor -%}
    {%- set query -%}
        select null_parts[0]
        from (
            select
                {{ resequencer.names_where(is_null) }} as null_parts,
                ({{ spec.deleted_when }}) and ({{ is_null.values() | join(' or ') }}) as is_unordered
            from {{ rows }}
        )
        where is_unordered
        limit 1
    {%- endset -%}
    {%- for row in run_query(query).rows -%}
        {#- A further part matters only in a tie. -#}
        {%- set report = exceptions.raise_compiler_error if row[0] == spec.order_by[0] else resequencer.warn_of_input -%}
        {%- do report(resequencer._unordered_delete_error(row[0])) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro check_changes(rows, key, order_by) -%}
    {#- Stops at a null key, and at numbers that are ordered as text. Without text, Spark looks only for the nulls. -#}
    {%- if not order_by -%}{%- do return(none) -%}{%- endif -%}
    {%- set is_null, is_text, is_mixed = {}, [], {} -%}
    {%- for name in key -%}{%- do is_null.update({name: 'isnull(' ~ key[name] ~ ')'}) -%}{%- endfor -%}
    {%- for part in order_by -%}
        {%- do is_text.append('startswith(typeof(' ~ part ~ "), 'string')") -%}
        {%- set has_mixed_lengths -%}
            {%- set text = 'texts[' ~ loop.index0 ~ ']' -%}
            min({{ text }} rlike '^-?[0-9]+$') and min(length({{ text }})) < max(length({{ text }}))
        {%- endset -%}
        {%- do is_mixed.update({part: has_mixed_lengths}) -%}
    {%- endfor -%}
    {%- set query -%}
        select to_json(struct(max(null_keys) as null_keys, {{ resequencer.names_where(is_mixed) }} as mixed_parts))
        from (
            select * from (
                select
                    {{ resequencer.names_where(is_null) }} as null_keys,
                    array(
                        {%- for part in order_by %}
                        if({{ is_text[loop.index0] }}, nullif(string(binary(string({{ part }}))), ''), null),
                        {%- endfor %}
                        null
                    ) as texts,
                    {#- Spark logs a stack trace for typeof in a filter over `values`. #}
                    {{ (is_null.values() | list + is_text) | join(' or ') }} as is_suspect
                from {{ rows }}
            )
            where is_suspect
            limit 100000
        )
    {%- endset -%}

    {%- set found = fromjson(run_query(query).rows[0][0]) -%}
    {%- for name in found.get('null_keys') or [] -%}
        {%- do exceptions.raise_compiler_error(resequencer.null_key_error(name)) -%}
    {%- endfor -%}
    {#- A further part matters only in a tie, at which the query stops. -#}
    {%- for part in found.mixed_parts -%}
        {%- set report = exceptions.raise_compiler_error if part == order_by[0] else resequencer.warn_of_input -%}
        {%- do report(resequencer._text_order_error(part)) -%}
    {%- endfor -%}
{%- endmacro %}

{% macro checked_delete_flag(spec, feed) -%}
    {#- SQL over an unread row. It repeats a check within the query, for the rows that no earlier query can see. -#}
    {%- set is_deleted, order = 'coalesce(' ~ (spec.deleted_when or 'false') ~ ', false)', feed.first_order -%}
    {%- if not (spec.deleted_when and order) -%}{%- do return(is_deleted) -%}{%- endif -%}
    {{ is_deleted }}
                and if(isnull({{ order }}), raise_error({{ resequencer.plain_text(resequencer._unordered_delete_error(order)) }}), true)
{%- endmacro %}

{% macro stop_at_text_order(feed) -%}
    {#-
        Branches of a `case` over a version and the window `in_order`. They see a stored '9' beside a new '10', which no sample does.
        Spark drops the branches of other types while it plans. A view has no room for them, and no stored rows.
    -#}
    {%- set fields = feed.final_order_values.values() | list -%}
    {%- for part, field in feed.final_order_values.items() if config.get('materialized') != 'view' %}
                {%- set text, next = 'string(' ~ field ~ ')', 'string(lead(' ~ field ~ ') over in_order)' %}
                when startswith(typeof({{ field }}), 'string')
                    {%- for earlier in fields[:loop.index0] %} and {{ earlier }} <=> lead({{ earlier }}) over in_order{% endfor %}
                    and length({{ text }}) > length({{ next }})
                    and string(binary({{ text }} || {{ next }})) rlike '^[1-9][0-9]*$'
                    then raise_error({{ resequencer.plain_text(resequencer._text_order_error(part)) }})
    {%- endfor %}
{%- endmacro %}

{% macro _unordered_delete_error(part) -%}
    {%- do return(
        'A delete has no value in ' ~ part ~ ', so it counts as older than the changes that have one, and its key may stay live.'
        ~ ' Fix: fill that value in the input, such as with the time of the load.'
    ) -%}
{%- endmacro %}

{% macro _text_order_error(part) -%}
    {{ part }} is text, so 9 counts as newer than 10. Fix: write cast({{ part }} as decimal(38,0)) in order_by, or convert a time.
{%- endmacro %}

{% macro null_key_error(name) -%}
    The key column {{ name }} is null in a row, and a merge cannot match that. Fix: filter or fill it in the input.
{%- endmacro %}
