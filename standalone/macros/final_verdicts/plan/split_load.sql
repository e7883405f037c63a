{#-
    If the arrival is the load, a loader can split the rows of one time, and replace the first part by the second.
    The sign of that is an input that begins at the cursor, although its earlier part did not. Its other rows are then new, and no edits.
-#}

{% macro is_split_load(relation, rule, cursor, can_ask) -%}
    {#- SQL for whether the cursor's load may have been split in that way, or none if it surely has not. -#}
    {%- set is_possible = rule.loaded_at == rule.arrived_at and resequencer.can_be_queried(this, [rule.loaded_at]) -%}
    {%- if not is_possible -%}{%- do return(none) -%}{%- endif -%}
    {%- set value = resequencer.comparable_load(rule.loaded_at, cursor.type) -%}
    {%- set literal = resequencer.load_literal(cursor.load, cursor.type) -%}
    {%- set begins_here = '(select count(*) = 0 from (select 1 from ' ~ relation ~ ' where ' ~ value ~ ' < ' ~ literal ~ ' limit 1))' -%}
    {%- if can_ask and not run_query('select ' ~ begins_here).rows[0][0] -%}{%- do return(none) -%}{%- endif -%}

    {%- set landed_run = 'substring_index(' ~ resequencer.row_key_name(rule.prefix) ~ ", '-', 1)" -%}
    {%- set query -%}
        select 1 from {{ this }}
        where {{ value }} < {{ literal }}
            and {{ landed_run }} in (select {{ landed_run }} from {{ this }} where {{ value }} = {{ literal }})
        limit 1
    {%- endset -%}
    {%- do return(('true' if can_ask else begins_here) if run_query(query).rows else none) -%}
{%- endmacro %}
