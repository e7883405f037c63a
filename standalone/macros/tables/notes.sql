{#-
    The operations leave notes in a table's properties. A full refresh removes them, and Delta's RESTORE takes them back.
    Users' tables have these notes, so their names and values must not change.
      deleted  [run]: delete_old_rows has deleted released rows of the runs up to this one
      repair   [run, id, command]: judge_again has taken rows back, and the runs up to this one now have this id.
               So a consumer without the same note no longer matches the table that it reads.
               While the model's own rows change, its note has a fourth number: the id of its previous repair
    A state table has the notes `truncates` (state/noted_truncates.sql) and `accepted` (state/bad_rows.sql).
-#}

{% macro properties_of_table(table) -%}
    {%- set properties = {} -%}
    {%- for row in run_query('show tblproperties ' ~ table).rows -%}{%- do properties.update({row[0]: row[1]}) -%}{%- endfor -%}
    {%- do return(properties) -%}
{%- endmacro %}

{% macro notes_of_table(table) -%}
    {%- set properties, notes = resequencer.properties_of_table(table), {} -%}
    {%- for name, keys in {'deleted': ['run'], 'repair': ['run', 'id', 'command', 'previous_id']}.items() -%}
        {%- do notes.update({name: dict(zip(keys, (properties.get('resequencer.' ~ name, '') | string).split() | map('int')))}) -%}
    {%- endfor -%}
    {%- do return(notes) -%}
{%- endmacro %}

{% macro write_note(table, name, numbers) -%}
    {%- do run_query("alter table {} set tblproperties ('resequencer.{}' = '{}')".format(table, name, numbers | join(' '))) -%}
{%- endmacro %}

{% macro after_restored_rows(table) -%}
    {#- A sentence for an error. The note comes before the deletion, so a restore may keep it. -#}
    {%- do return(' If you have restored the deleted rows, run: alter table ' ~ table ~ " unset tblproperties ('resequencer.deleted')") -%}
{%- endmacro %}
