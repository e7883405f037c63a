{% macro merge_groups(relation, after, number, column, kinds, kind_column) -%}
    {#-
        Writes the partitions of the batches after `after` (tidy_after) up to `number` as those of one, named after the newest.
        So a row is written three times, however many batches follow, and the number of files grows by one in
        resequencer__tidy_every squared. One commit, beside which others write on.
    -#}
    {%- set merged = kind_column ~ ' in ' ~ sql_texts(kinds) ~ ' and ' ~ column ~ ' > ' ~ after ~ ' and ' ~ column ~ ' <= ' ~ number -%}
    {#- The insert goes by position, and columns that a later release has added stand behind the partition's. -#}
    {%- set values = [] -%}
    {%- for row in run_query('describe query select * from ' ~ relation).rows -%}
        {%- do values.append('cast(' ~ number ~ ' as bigint) as ' ~ column if row[0] == column else '`' ~ row[0] ~ '`') -%}
    {%- endfor -%}
    {%- do run_query(
        'insert into ' ~ relation ~ ' replace where ' ~ merged
        ~ ' select /*+ rebalance(' ~ kind_column ~ ') */ ' ~ values | join(', ')
        ~ ' from ' ~ relation ~ ' where ' ~ merged
    ) -%}
{%- endmacro %}
