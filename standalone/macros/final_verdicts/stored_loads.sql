{% macro without_stored_loads(relation, rule, cursor) -%}
    {#-
        The cursor's unread_filter, without the loads that the model has stored whole. Matching a large load row by row costs more
        than judging it did. A checksum of the sequences, numbers and loads shows much sooner that it has no new row.
    -#}
    {%- if cursor.get('unread_rows', 0) < 20000 -%}{%- do return(cursor.unread_filter) -%}{%- endif -%}

    {#- Rows may still land in an open load, also between this query and the model's. Then the cursor must not pass them. -#}
    {%- set is_open -%}
        (({{ rule.loaded_at }}) > {{ resequencer.load_literal(cursor.load, cursor.type) }}
            or {{ resequencer.is_from_cursor_on(cursor.reached, cursor.type, rule.loaded_at, rule.lookback) }})
    {%- endset -%}
    {%- set checksum = resequencer.checksum_of(rule.sequence + [rule.number, rule.loaded_at]) -%}
    {%- set query -%}
        select if(is_open, 'open', 'closed')
        from (
            select {{ is_open }} as is_open, {{ checksum }} as checksum, 1 as sign from {{ relation }} where {{ cursor.unread_filter }}
            union all
            select {{ is_open }}, {{ checksum }}, -1 from {{ this }} where {{ cursor.unread_filter }}
        )
        group by is_open
        having sum(sign) <> 0 or sum(sign * cast(checksum as decimal(18, 0))) <> 0
    {%- endset -%}

    {%- set differing = run_query(query).rows | map(attribute=0) | list -%}
    {%- if 'closed' in differing -%}{%- do return(cursor.unread_filter) -%}{%- endif -%}
    {%- do return(cursor.unread_filter ~ ' and ' ~ is_open if differing else 'false') -%}
{%- endmacro %}
