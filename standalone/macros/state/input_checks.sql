{% macro check_plain_input(spec, feed, previous_run) -%}
    {%- do resequencer.check_bad_rows(spec, feed, previous_run) if feed.bad_rows == 'leave_out' -%}
    {%- set expressions = spec.order_by + [spec.loaded_at, spec.deleted_when] -%}
    {%- if spec.deleted_when and resequencer.can_be_queried(feed.relation, expressions) -%}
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

{% macro checked_delete_flag(spec, feed) -%}
    {#- SQL over an unread row. It repeats a check within the query, for the rows that no earlier query can see. -#}
    {%- set is_deleted, order = 'coalesce(' ~ (spec.deleted_when or 'false') ~ ', false)', feed.first_order -%}
    {%- if not (spec.deleted_when and order) -%}{%- do return(is_deleted) -%}{%- endif -%}
    {{ is_deleted }}
                and if(isnull({{ order }}), raise_error({{ resequencer.sql_text(resequencer._unordered_delete_error(order)) }}), true)
{%- endmacro %}

{% macro _unordered_delete_error(part) -%}
    {%- do return(
        'A delete has no value in ' ~ part ~ ', so it counts as older than the changes that have one, and its key may stay live.'
        ~ ' Fix: fill that value in the input, such as with the time of the load.'
    ) -%}
{%- endmacro %}
