{#- A table that is read in place has the only copy of its rows. -#}

{% macro check_table_has_read_rows(last, read) -%}
    {#- Stops a full refresh that would lose verdicts. `last` is the previous batch. An edited row still counts, if it has kept its cursor. -#}
    {%- if expired_rows_choice() == 'drop' or last.arrivals_to is none -%}{%- do return(none) -%}{%- endif -%}
    {%- set batch = {'highest': last.arrivals_to, 'lowest': none, 'since': 0, 'number': last.number + 1} -%}
    {%- set query -%}
        select cast(sum(greatest(-surplus, 0)) as string)
        from (select sum(counted) as surplus from ({{ present_and_read_rows(batch, read) }}) group by intake)
    {%- endset -%}
    {%- set count = run_query(query).rows[0][0] | int -%}
    {%- if count -%}
        {%- do setting_error(
            'resequencer__arrivals_relation',
            'lacks ' ~ counted(count, 'row', 'rows') ~ ' that the lake has, so --full-refresh would lose verdicts',
            "run without --full-refresh, or restore the table. To accept the loss, add --vars '{resequencer__expired_rows: drop}'"
        ) -%}
    {%- endif -%}
{%- endmacro %}
